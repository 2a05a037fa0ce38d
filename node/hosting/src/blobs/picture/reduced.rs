//! Unpacks a large PNG or JPEG straight into a smaller size, so that its pixels are never all in memory.

use std::io::Cursor;

use image::{DynamicImage, GrayImage, RgbImage, RgbaImage};
use jpeg_decoder::PixelFormat;
use png::Transformations;

/// Pixels, and the colour profile.
type Reduced = Option<(DynamicImage, Option<Vec<u8>>)>;

/// The decoder scales by a half, a quarter or an eighth, so the longest side comes out between three
/// quarters of `side` and twice that.
pub(super) fn jpeg(bytes: &[u8], side: u32, bytes_max: usize) -> Reduced {
    let mut decoder = jpeg_decoder::Decoder::new(bytes);
    decoder.set_max_decoding_buffer_size(bytes_max);
    let least = u16::try_from(side * 3 / 4).ok()?.max(1);
    let (width, height) = decoder.scale(least, least).ok()?;
    let (pixels, width, height) = (decoder.decode().ok()?, width.into(), height.into());
    let image = match decoder.info()?.pixel_format {
        PixelFormat::L8 => GrayImage::from_raw(width, height, pixels)?.into(),
        PixelFormat::RGB24 => RgbImage::from_raw(width, height, pixels)?.into(),
        PixelFormat::L16 | PixelFormat::CMYK32 => return None,
    };
    Some((image, decoder.icc_profile()))
}

/// Averages the rows as they are read, with each colour weighed by its opacity. It must not be interlaced.
pub(super) fn png(bytes: &[u8], size: (u32, u32), (width, height): (u32, u32)) -> Reduced {
    let mut decoder = png::Decoder::new(Cursor::new(bytes));
    decoder.set_transformations(Transformations::ALPHA | Transformations::STRIP_16);
    let mut reader = decoder.read_info().ok()?;
    let profile = reader.info().icc_profile.as_deref().map(<[u8]>::to_vec);
    let channels = reader.output_color_type().0.samples();
    // The source pixel at which the next target pixel begins.
    let end = |at: u32, from: u32, to: u32| u64::from(at + 1) * u64::from(from) / u64::from(to);
    let ends = (0..width).map(|x| usize::try_from(end(x, size.0, width)).ok());
    let (ends, mut pixels, mut rows) = (ends.collect::<Option<Vec<_>>>()?, Vec::new(), 0);
    for y in 0..height {
        // Red, green, blue, opacity and the count.
        let mut sums = vec![[0_u64; 5]; ends.len()];
        while rows < end(y, size.1, height) {
            let (row, mut x) = (reader.next_row().ok()??, 0);
            for (sum, end) in sums.iter_mut().zip(&ends) {
                add(sum, row.data().get(x * channels..end * channels)?, channels);
                x = *end;
            }
            rows += 1;
        }
        let mean = |sum: u64, by: u64| u8::try_from((sum + by / 2) / by.max(1)).unwrap_or(u8::MAX);
        pixels.extend(sums.iter().flat_map(|&[red, green, blue, alpha, count]| {
            [
                mean(red, alpha),
                mean(green, alpha),
                mean(blue, alpha),
                mean(alpha, count),
            ]
        }));
    }
    Some((RgbaImage::from_raw(width, height, pixels)?.into(), profile))
}

fn add(sum: &mut [u64; 5], mut pixels: &[u8], channels: usize) {
    loop {
        let (red, green, blue, alpha);
        (red, green, blue, alpha, pixels) = match pixels {
            [red, green, blue, alpha, rest @ ..] if channels == 4 => {
                (red, green, blue, alpha, rest)
            }
            [grey, alpha, rest @ ..] => (grey, grey, grey, alpha, rest),
            _ => return,
        };
        let alpha = u64::from(*alpha);
        sum[0] += u64::from(*red) * alpha;
        sum[1] += u64::from(*green) * alpha;
        sum[2] += u64::from(*blue) * alpha;
        sum[3] += alpha;
        sum[4] += 1;
    }
}

#[cfg(test)]
mod tests {
    use image::{GenericImageView, ImageFormat, Rgb};

    use super::super::{Format, Picture};
    use super::*;

    #[test]
    fn a_reduced_picture_has_the_colours_of_the_whole() {
        let halves = RgbImage::from_fn(320, 160, |x, _| {
            Rgb([if x < 160 { 200 } else { 40 }, 90, 0])
        });
        for format in [ImageFormat::Png, ImageFormat::Jpeg] {
            let mut file = Cursor::new(Vec::new());
            halves.write_to(&mut file, format).unwrap();
            let (small, _) = match format {
                ImageFormat::Png => png(file.get_ref(), (320, 160), (40, 20)),
                _ => jpeg(file.get_ref(), 40, 1 << 20),
            }
            .unwrap();
            assert_eq!(small.dimensions(), (40, 20), "{format:?}");
            for (x, red) in [(5, 200), (35, 40)] {
                let [is_red, green, _, alpha] = small.get_pixel(x, 10).0;
                assert!(is_red.abs_diff(red) < 5 && green.abs_diff(90) < 5 && alpha == 255);
            }
        }
    }

    #[test]
    fn a_small_file_with_very_many_pixels_is_never_unpacked_whole() {
        let mut file = Vec::new();
        let mut encoder = png::Encoder::new(&mut file, 8192, 3200);
        encoder.set_depth(png::BitDepth::One);
        let mut writer = encoder.write_header().unwrap();
        writer.write_image_data(&vec![0; 1024 * 3200]).unwrap();
        writer.finish().unwrap();
        let picture = Picture::clean(Format::Png, &file).unwrap();
        assert_eq!(
            picture.unpack(64, |it, _| Ok(it.dimensions())),
            Ok((64, 25))
        );
    }
}
