use super::*;

fn png(width: u32, height: u32) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut writer = png::Encoder::new(&mut bytes, width, height)
        .write_header()
        .unwrap();
    writer
        .write_image_data(&vec![90; (width * height) as usize])
        .unwrap();
    writer.finish().unwrap();
    bytes
}

/// A grey square of 64 blocks, each of which is two zero bits.
fn jpeg() -> Vec<u8> {
    let table = |class| [&[0xff, 0xc4, 0, 20, class, 1][..], &[0; 16]].concat();
    [
        &[0xff, 0xd8, 0xff, 0xdb, 0, 67, 0][..],
        &[1; 64],
        &[0xff, 0xc0, 0, 11, 8, 0, 64, 0, 64, 1, 1, 0x11, 0],
        &table(0),
        &table(0x10),
        &[0xff, 0xda, 0, 8, 1, 1, 0, 0, 63, 0],
        &[0; 16],
        &[0xff, 0xd9],
    ]
    .concat()
}

#[test]
fn a_logo_is_on_the_first_page_only_and_no_text_touches_it() {
    let (fonts, long) = (Fonts::load(vec![]).unwrap(), "A long name ".repeat(9));
    let letterhead = Block::Letterhead {
        sender: vec![long.clone(); 3],
        recipient: vec![long.clone()],
        facts: vec![(long.clone(), long.clone())],
    };
    for first in [letterhead.clone(), Block::Title(long)] {
        for logo in [png(40, 2), png(2, 40), jpeg()] {
            let paper = Document {
                logo,
                ..document(vec![first.clone(), letterhead.clone()])
            };
            let pages = pages::lay_out(&fonts, &paper).unwrap();
            let corner = |mark: &Mark| match &mark.shape {
                Shape::Logo(logo) => Some((mark.x, mark.y + logo.size.height())),
                _ => None,
            };
            let (left, bottom) = pages[0].iter().find_map(corner).unwrap();
            assert_eq!(pages[1].iter().find_map(corner), None);
            for mark in &pages[0] {
                if let Shape::Text(text, style) = &mark.shape {
                    assert!(
                        mark.x + fonts.width(text, *style) < left || mark.y - style.size > bottom
                    );
                }
            }
        }
    }
}

#[test]
fn a_damaged_or_huge_picture_is_left_out() {
    let render = |logo: &[u8]| {
        let paper = Document {
            logo: logo.to_vec(),
            ..document(vec![Block::Text("Dues".into())])
        };
        paper.render().unwrap()
    };
    let without = render(&[]);
    for whole in [png(9, 9), jpeg()] {
        assert!(is_logo(&whole) && render(&whole) != without);
        for length in 0..whole.len() - 16 {
            assert!(!is_logo(&whole[..length]), "{length}");
        }
        assert_eq!(render(&whole[..whole.len() - 17]), without);
    }
    let mut tall = jpeg();
    tall[76] = 0xf0;
    let heavy = [png(9, 9), vec![0; 40 << 10]].concat();
    for logo in [png(2049, 1), tall, heavy, b"GIF89a".to_vec()] {
        assert!(!is_logo(&logo));
    }
}
