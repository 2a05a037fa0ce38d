use super::*;

const CLUSTER: [u8; 32] = [7; 32];
const NOW_MS: u64 = 1_000_000;

struct Parts {
    signer: Identity,
    cluster: [u8; 32],
    expires_at_ms: u64,
    key: PhoneKey,
    is_for: [u8; 32],
    spoil: fn(&mut PhoneRequest),
}

fn request(change: impl FnOnce(&mut Parts)) -> Option<Request> {
    let phone = || Identity::from_seed(&[1; 32]);
    let door = Identity::from_seed(&[2; 32]);
    let mut it = Parts {
        signer: phone(),
        cluster: CLUSTER,
        expires_at_ms: NOW_MS + 60_000,
        key: PhoneKey {
            key: phone().public_key().to_vec(),
            starts: true,
            ..PhoneKey::default()
        },
        is_for: door.curve_public(),
        spoil: |_| {},
    };
    change(&mut it);
    let open = DoorOpen {
        machine_id: "front".into(),
    };
    let action = it
        .signer
        .sign_action(&it.cluster, [3; 16], it.expires_at_ms, &open);
    let pass = PhonePass {
        member_id: "bob".into(),
        keys: vec![it.key],
    };
    let mut request = PhoneRequest {
        body: action.body,
        key: action.key,
        signature: action.signature,
        pass: pass.encode_to_vec(),
    };
    (it.spoil)(&mut request);
    let sealed = padded_box::seal(&it.is_for, &request).unwrap();
    Request::open(&sealed, &door, &CLUSTER, NOW_MS)
}

#[test]
fn a_node_cannot_make_up_a_request_or_use_one_that_was_meant_otherwise() {
    let genuine = request(|_| {}).unwrap();
    assert_eq!(genuine.wish, Wish::Open("front".into()));
    let changes: [fn(&mut Parts); 8] = [
        |it| it.signer = Identity::from_seed(&[9; 32]),
        |it| it.spoil = |request| request.signature[0] ^= 1,
        |it| it.cluster = [8; 32],
        |it| it.expires_at_ms = NOW_MS,
        |it| it.expires_at_ms = NOW_MS + EXPIRY_AHEAD_MS_MAX,
        |it| it.key.expires_at_ms = NOW_MS,
        |it| (it.key.starts, it.key.stops) = (false, true),
        |it| it.is_for = it.signer.curve_public(),
    ];
    for (number, change) in changes.into_iter().enumerate() {
        assert_eq!(request(change), None, "{number}");
    }
    let own_key = request(|it| {
        it.signer = Identity::from_seed(&[9; 32]);
        it.key.key = it.signer.public_key().to_vec();
    });
    assert_ne!(own_key.unwrap().digest, genuine.digest);
}

#[test]
fn a_request_counts_once_even_after_a_restart_or_with_another_expiry() {
    let folder = tempfile::tempdir().unwrap();
    let is_new = |it: Option<Request>| {
        Seen::open(folder.path())
            .note(&it.unwrap(), NOW_MS)
            .unwrap()
    };
    assert!(is_new(request(|_| {})));
    assert!(!is_new(request(|_| {})));
    assert!(!is_new(request(|it| it.expires_at_ms += 1)));
}
