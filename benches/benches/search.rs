//! Whether the time of a search reveals hidden records: each pair of questions differs in nothing
//! but the 100,000 hidden ones that have its word.

use criterion::{Criterion, criterion_group, criterion_main};
use dctrl_api::{
    Decryptor,
    search::{Index, find},
};
use dctrl_ledger::{MemoryState, audience::Reader, personal::Viewer};
use dctrl_proto::v1::{Asset, BusBody, SearchRequest, bus_body::Event};

const HIDDEN: usize = 100_000;
const OWN: usize = 100;

fn lent(number: usize, holder: &str, name: &str) -> BusBody {
    let asset = Asset {
        id: format!("{holder}-{number}"),
        name: name.into(),
        holder_id: holder.into(),
        ..Asset::default()
    };
    BusBody {
        topic: "asset".into(),
        event: Some(Event::Asset(asset)),
        ..BusBody::default()
    }
}

fn search(criterion: &mut Criterion) {
    let (state, index) = (
        MemoryState::default(),
        Index::new().expect("there is room for a temporary file"),
    );
    let decryptor = Decryptor::new(&state, None, Viewer::default());
    let one = |number| match number % (HIDDEN / OWN + 1) {
        0 => lent(number, "alice", "drill, blade"),
        _ => lent(number, "bob", "drill, laser"),
    };
    for some in (0..HIDDEN + OWN).map(one).collect::<Vec<_>>().chunks(500) {
        index.hear(&decryptor, some).expect("the index takes them");
    }
    let alice = Reader::Member("alice".into());
    let mut group = criterion.benchmark_group("search");
    for (name, word, hits) in [
        ("no-hit/none-hidden", "lathe", 0),
        ("no-hit/many-hidden", "laser", 0),
        ("100-hits/none-hidden", "blade", OWN),
        ("100-hits/many-hidden", "drill", OWN),
    ] {
        let asked = SearchRequest {
            query: word.into(),
            limit: 100,
            ..SearchRequest::default()
        };
        let ask =
            || find([&index; 2], &decryptor, &alice, &|_| true, &asked).expect("no question fails");
        assert_eq!(ask().hits.len(), hits);
        group.bench_function(name, |bencher| bencher.iter(ask));
    }
    group.finish();
}

criterion_group!(benches, search);
criterion_main!(benches);
