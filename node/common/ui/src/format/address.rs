//! Postal addresses, which are kept as one line with commas.
//!
//! Nothing is guessed: an address that could be in two countries is in neither.

/// Each country's code, and what people call it in English, in German and at home.
const COUNTRIES: &str = "\
AD andorra;AL albania,albanien,shqipëria;AT austria,österreich,oesterreich,at;\
AU australia,australien;BA bosnia and herzegovina,bosnien und herzegowina;\
BE belgium,belgien,belgië,belgique;BG bulgaria,bulgarien,българия;BR brazil,brasilien,brasil;\
CA canada,kanada;CH switzerland,schweiz,suisse,svizzera,svizra,ch;CN china;\
CY cyprus,zypern,κύπρος;CZ czechia,czech republic,tschechien,česko,česká republika;\
DE germany,deutschland,allemagne,de,d;DK denmark,dänemark,danmark;EE estonia,estland,eesti;\
ES spain,spanien,españa;FI finland,finnland,suomi;FR france,frankreich;\
GB united kingdom,uk,gb,great britain,england,scotland,wales,northern ireland,\
vereinigtes königreich,großbritannien,grossbritannien,schottland,nordirland;\
GG guernsey;GI gibraltar;GR greece,griechenland,ελλάδα;HR croatia,kroatien,hrvatska;\
HU hungary,ungarn,magyarország;IE ireland,republic of ireland,irland,éire;IL israel;\
IM isle of man;IN india,indien;IS iceland,island,ísland;IT italy,italien,italia;JE jersey;\
JP japan;KR south korea,südkorea;LI liechtenstein;LT lithuania,litauen,lietuva;\
LU luxembourg,luxemburg;LV latvia,lettland,latvija;MC monaco;MD moldova,moldau;\
ME montenegro,crna gora;MK north macedonia,nordmazedonien,северна македонија;MT malta;\
MX mexico,mexiko,méxico;NG nigeria;NL netherlands,the netherlands,niederlande,nederland;\
NO norway,norwegen,norge;NZ new zealand,neuseeland,aotearoa;PK pakistan;PL poland,polen,polska;\
PT portugal;RO romania,rumänien,românia;RS serbia,serbien,srbija,србија;\
SE sweden,schweden,sverige;SG singapore,singapur;SI slovenia,slowenien,slovenija;\
SK slovakia,slowakei,slovensko;SM san marino;TH thailand;TR turkey,türkei,türkiye;TW taiwan;\
UA ukraine,україна;US united states,united states of america,usa,vereinigte staaten;\
VA vatican city,vatikanstadt;ZA south africa,südafrika";

/// A country in which the postcode follows the town.
struct Layout {
    codes: &'static [&'static str],
    /// `A` is a letter, `9` a digit and `*` either. A space may be left out.
    postcodes: &'static [&'static str],
    /// Those that stand on the town's line: how their postcodes can begin, and their names.
    regions: &'static str,
}

const LAYOUTS: [Layout; 10] = [
    Layout {
        codes: &["CA"],
        postcodes: &["A9A 9A9"],
        regions: "a nl,newfoundland and labrador;b ns,nova scotia;c pe,pei,prince edward island;\
            e nb,new brunswick;ghj qc,quebec,québec;klmnp on,ontario;r mb,manitoba;\
            s sk,saskatchewan;t ab,alberta;v bc,british columbia;\
            x nt,nu,northwest territories,nunavut;y yt,yukon",
    },
    Layout {
        codes: &["US"],
        postcodes: &["99999", "99999-9999"],
        regions: "0 ct,ma,me,nh,nj,pr,ri,vt,connecticut,massachusetts,maine,new hampshire,\
            new jersey,puerto rico,rhode island,vermont;1 de,ny,pa,delaware,new york,pennsylvania;\
            2 dc,md,nc,sc,va,wv,district of columbia,maryland,north carolina,south carolina,\
            virginia,west virginia;3 al,fl,ga,ms,tn,alabama,florida,georgia,mississippi,tennessee;\
            4 in,ky,mi,oh,indiana,kentucky,michigan,ohio;\
            5 ia,mn,mt,nd,sd,wi,iowa,minnesota,montana,north dakota,south dakota,wisconsin;\
            6 il,ks,mo,ne,illinois,kansas,missouri,nebraska;\
            7 ar,la,ok,arkansas,louisiana,oklahoma;78 tx,texas;\
            8 az,co,id,nm,nv,ut,wy,arizona,colorado,idaho,new mexico,nevada,utah,wyoming;\
            9 ak,ca,hi,or,wa,alaska,california,hawaii,oregon,washington",
    },
    Layout {
        codes: &["AU"],
        postcodes: &["9999"],
        regions: "0 nt,northern territory;02 act,australian capital territory;\
            12 nsw,new south wales;38 vic,victoria;49 qld,queensland;5 sa,south australia;\
            6 wa,western australia;7 tas,tasmania",
    },
    Layout::of(
        &["GB", "GG", "GI", "IM", "JE"],
        &["A9 9AA", "A9* 9AA", "AA9 9AA", "AA9* 9AA"],
    ),
    Layout::of(&["IE"], &["A9* A***"]),
    Layout::of(&["MT"], &["AAA 9999"]),
    Layout::of(&["NZ", "ZA"], &["9999"]),
    Layout::of(&["KR", "PK", "TH", "TW"], &["99999"]),
    Layout::of(&["IN", "NG", "SG"], &["999 999"]),
    Layout::of(&["JP"], &["999-9999"]),
];

/// The last words of streets, whose house numbers can look like postcodes.
const STREETS: &str =
    "st,street,rd,road,ave,avenue,dr,drive,ln,lane,way,hwy,highway,blvd,boulevard";

/// An address in the fields that a bank asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fields {
    /// All that stands before the town. It may be empty.
    pub street: String,
    /// It may be empty.
    pub postcode: String,
    /// Never empty.
    pub town: String,
    /// Such as `CH`.
    pub country: &'static str,
}

/// Moves the postcode behind the town in countries that write it there.
///
/// `12 Cedar St, V5K 0A1 Vancouver, BC` becomes `12 Cedar St, Vancouver BC V5K 0A1`. The country
/// has to be named, or clear from the postcode or region. Any other address stays as it is.
#[must_use]
pub fn ordered(address: &str) -> String {
    if address.contains(['\n', '\r']) {
        return address.to_owned();
    }
    let parts = parts(address);
    let reordered = LAYOUTS.iter().find_map(|layout| layout.reorder(&parts));
    reordered.unwrap_or_else(|| address.to_owned())
}

/// Takes an address apart, or returns `None` if it does not give both town and country.
#[must_use]
pub fn fields(address: &str) -> Option<Fields> {
    let address = ordered(&parts(address).join(", "));
    let mut parts = parts(&address);
    let named = parts.last().and_then(|last| country(last));
    while named.is_some() && parts.last().is_some_and(|last| country(last) == named) {
        parts.pop();
    }
    let with_postcode = (0..parts.len()).rev().take(2).find_map(|at| {
        let parts = &parts[..=at];
        postcode_last(parts, named).or_else(|| postcode_first(parts, named))
    });
    with_postcode.or_else(|| {
        // Two letters are a region.
        let at = parts.iter().rposition(|part| part.chars().count() > 2)?;
        let country = named.filter(|_| is_town(parts[at]))?;
        Some(Fields {
            street: parts[..at].join(", "),
            postcode: String::new(),
            town: parts[at].to_owned(),
            country,
        })
    })
}

/// Reads parts that end like `London SW1A 1AA` or `London, SW1A 1AA`.
fn postcode_last(parts: &[&str], named: Option<&'static str>) -> Option<Fields> {
    let (last, before) = parts.split_last()?;
    LAYOUTS.iter().find_map(|layout| {
        let country = match named {
            Some(code) => layout.codes.contains(&code).then_some(code)?,
            None => layout.is_unmistakable().then_some(layout.codes[0])?,
        };
        let spaces = last.rmatch_indices(' ').map(|(at, _)| at);
        let mut starts = spaces.chain([0]).take(2);
        let at = starts.find(|&at| layout.is_postcode(last[at..].trim()))?;
        let (town, street) = match last[..at].trim() {
            "" => before.split_last().map(|(town, street)| (*town, street))?,
            town => (town, before),
        };
        Some(Fields {
            street: street.join(", "),
            postcode: last[at..].trim().to_owned(),
            town: town.to_owned(),
            country,
        })
        .filter(|_| !is_street(town) && !town.starts_with(|c: char| c.is_ascii_digit()))
    })
}

/// Reads parts that end like `8001 Zürich` or `CH-8001 Zürich`.
fn postcode_first(parts: &[&str], named: Option<&'static str>) -> Option<Fields> {
    let (last, before) = parts.split_last()?;
    let words = Vec::from_iter(last.split_whitespace());
    let digits = |word: &str| word.bytes().filter(u8::is_ascii_digit).count();
    let (start, end) = match words.iter().rposition(|word| digits(word) >= 4) {
        Some(at) => (at, at + 1),
        // Such as `114 55 Stockholm`.
        None if words.len() > 2 && (digits(words[0]), digits(words[1])) == (3, 2) => (0, 2),
        None => return None,
    };
    let (postcode, town) = (words[start..end].join(" "), words[end..].join(" "));
    let prefixed = postcode
        .split_once('-')
        .and_then(|(prefix, rest)| Some((country(prefix)?, rest)));
    let country = named.or(prefixed.map(|(code, _)| code));
    let street = before.iter().chain(&words[..start]).copied();
    Some(Fields {
        street: Vec::from_iter(street).join(" "),
        postcode: prefixed.map_or(&*postcode, |(_, rest)| rest).to_owned(),
        country: country.filter(|_| town.starts_with(char::is_alphabetic) && !is_street(&town))?,
        town,
    })
}

impl Layout {
    const fn of(codes: &'static [&'static str], postcodes: &'static [&'static str]) -> Self {
        Self {
            codes,
            postcodes,
            regions: "",
        }
    }

    /// Whether no other country has postcodes like these.
    fn is_unmistakable(&self) -> bool {
        self.postcodes[0].starts_with("A9")
    }

    fn is_postcode(&self, text: &str) -> bool {
        let fits = |pattern: &str| {
            pattern.len() == text.len()
                && pattern.bytes().zip(text.bytes()).all(|pair| match pair {
                    (b'A', byte) => byte.is_ascii_alphabetic(),
                    (b'9', byte) => byte.is_ascii_digit(),
                    (b'*', byte) => byte.is_ascii_alphanumeric(),
                    (wanted, byte) => wanted == byte,
                })
        };
        let mut patterns = self.postcodes.iter();
        patterns.any(|pattern| fits(pattern) || fits(&pattern.replace(' ', "")))
    }

    /// Splits a part such as `V5K 0A1 Vancouver`.
    fn postcode_and_town<'p>(&self, part: &'p str) -> Option<(&'p str, &'p str)> {
        let mut ends = part.match_indices(' ').map(|(at, _)| at).take(2);
        let (postcode, town) = part.split_at(ends.find(|&at| self.is_postcode(&part[..at]))?);
        // A town such as `Dublin 2` has a number.
        (self.is_unmistakable() || is_town(town)).then_some((postcode, town.trim()))
    }

    fn reorder(&self, parts: &[&str]) -> Option<String> {
        let is_named = |part: &str| self.codes.contains(&country(part).unwrap_or(part));
        let (parts, named) = parts.split_at(parts.iter().rposition(|part| !is_named(part))? + 1);
        let (at, (postcode, town)) = (1..parts.len())
            .rev()
            .take(2)
            .find_map(|at| Some((at, self.postcode_and_town(parts[at])?)))?;
        let (street, region) = (&parts[..at], parts.get(at + 1).copied());
        let beginnings = region.and_then(|region| look_up(self.regions, region));
        let line = match region {
            None => format!("{town} {postcode}"),
            Some(region) if beginnings.is_some() => format!("{town} {region} {postcode}"),
            Some(region) if is_town(region) && country(region).is_none() => {
                format!("{town}, {region} {postcode}")
            }
            Some(_) => return None,
        };
        // `DE` and `MI` also follow German and Italian towns, but there the house number is last.
        let is_in_region = beginnings.is_some_and(|it| it.contains(&postcode[..1]))
            && street.iter().any(|part| {
                part.starts_with(|c: char| c.is_ascii_digit()) || plain(part).starts_with("po box")
            });
        let is_certain = !named.is_empty() || self.is_unmistakable() || is_in_region;
        is_certain.then(|| [street, &[&line], named].concat().join(", "))
    }
}

fn parts(address: &str) -> Vec<&str> {
    let parts = address.split([',', '\n']).map(str::trim);
    parts.filter(|part| !part.is_empty()).collect()
}

fn plain(name: &str) -> String {
    name.replace('.', "").to_lowercase()
}

/// Finds the key of a name in a table such as `key name,name;key name`.
fn look_up(table: &'static str, name: &str) -> Option<&'static str> {
    let name = plain(name);
    let mut rows = table.split(';').filter_map(|row| row.split_once(' '));
    let (key, _) = rows.find(|(_, names)| names.split(',').any(|it| it == name))?;
    Some(key)
}

fn country(name: &str) -> Option<&'static str> {
    look_up(COUNTRIES, name)
}

fn is_street(text: &str) -> bool {
    let last = plain(text.rsplit(' ').next().unwrap_or_default());
    STREETS.split(',').any(|word| word == last)
}

fn is_town(text: &str) -> bool {
    !text.contains(|c: char| c.is_ascii_digit()) && !is_street(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_postcode_follows_the_town_where_the_country_writes_it_so() {
        for (typed, right) in [
            ("V5K 0A1 Vancouver, BC", "Vancouver BC V5K 0A1"),
            ("v5k0a1 Vancouver, B.C., CA", "Vancouver B.C. v5k0a1, CA"),
            ("97201 Portland, OR", "Portland OR 97201"),
            ("95814-1234 Davis, CA, USA", "Davis CA 95814-1234, USA"),
            ("19901 Dover, DE", "Dover DE 19901"),
            ("2000 Sydney, NSW", "Sydney NSW 2000"),
            ("6011 Wellington, NZ", "Wellington 6011, NZ"),
            ("SW1A 1AA London", "London SW1A 1AA"),
            ("M1 1AE Manchester, England", "Manchester M1 1AE, England"),
            ("GU1 3AA Guildford, Surrey", "Guildford, Surrey GU1 3AA"),
            ("D02 X285 Dublin 2", "Dublin 2 D02 X285"),
            ("411001 Pune, India", "Pune 411001, India"),
        ] {
            let right = format!("12 Cedar St, {right}");
            assert_eq!(ordered(&format!("12 Cedar St, {typed}")), right);
            assert_eq!(ordered(&right), right);
        }
    }

    #[test]
    fn any_other_address_stays_as_it_is() {
        for address in [
            "",
            " , ,Canada",
            "Ring 1,50667 Köln",
            "Ring 1, 10115 Berlin, DE",
            "Via Verdi 3, 21100 Varese, VA",
            "12 rue Haute, 75001 Paris, France",
            "12 Cedar St, 6011 Wellington",
            "12 Cedar St\nV5K 0A1 Vancouver, BC",
            "12345 Cedar Crest, Portland, USA",
            "Flat 2, 1234 Great North Rd, Auckland, New Zealand",
            "Unit 4, 1234 The Parade, Sydney NSW 2000, Australia",
            "ü, üüü üüü ü, ü",
        ] {
            assert_eq!(ordered(address), address);
        }
    }

    #[test]
    fn an_address_is_taken_apart_if_it_gives_town_and_country() {
        let read = |address| {
            let it = fields(address)?;
            Some([&it.street, &it.postcode, &it.town, it.country].join("|"))
        };
        for (address, right) in [
            ("Weg 1, 8001 Zürich, ZH, Schweiz", "Weg 1|8001|Zürich|CH"),
            ("Weg 1\nCH-9000 St. Gallen", "Weg 1|9000|St. Gallen|CH"),
            ("Weg 1 79539 Lörrach, Germany", "Weg 1|79539|Lörrach|DE"),
            ("Zug, ZG, Switzerland", "||Zug|CH"),
            ("1 Elm Rd, N1 9GU London", "1 Elm Rd|N1 9GU|London|GB"),
            ("1 Elm Rd, York, YO1 7HH, UK", "1 Elm Rd|YO1 7HH|York|GB"),
        ] {
            assert_eq!(read(address).as_deref(), Some(right));
        }
        for address in [
            "",
            "Schweiz",
            "Weg 1, Schweiz",
            "Weg 1, 8001 Zürich",
            "Weg 1, 3011 Bern, BE",
            "1 Elm Rd, N1 9GU",
        ] {
            assert_eq!(read(address), None, "{address}");
        }
    }
}
