//! Compares the ending of an output file's name with the format that is written to it.

use super::error_formatting::warn_at;
use super::host::Host;
use raftglass_text::cli as text;

/// Endings of image, video and office formats.
const MEDIA_ENDINGS: &str = "apng avi avif bmp doc docx emf eps gif heic heif ico jfif jpeg jpg jxl key m4v mkv mov mp4 \
    mpeg mpg odg odp ogv pdf png ppt pptx ps svgz tif tiff webm webp wmf wmv";
/// Endings of other formats. One that is in neither list claims no format.
const OTHER_ENDINGS: &str = "csv epub gift htm html json jsonl md ods odt rtf svg tex txt xls xlsx xml zip";

/// The format of an output file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum FileFormat {
    Html,
    Json,
    Moodle,
    Gift,
    #[cfg(any(feature = "npm_cli", feature = "serve"))]
    Scorm,
    Text,
}

impl FileFormat {
    /// Returns the format's name, and the endings that suit it, with the usual one first.
    fn name_and_endings(self) -> (&'static str, &'static [&'static str]) {
        match self {
            FileFormat::Html => ("HTML", &["html", "htm"]),
            FileFormat::Json => ("JSON", &["json", "jsonl", "txt"]),
            FileFormat::Moodle => ("Moodle XML", &["xml"]),
            FileFormat::Gift => ("GIFT", &["txt"]),
            #[cfg(any(feature = "npm_cli", feature = "serve"))]
            FileFormat::Scorm => ("SCORM", &["zip"]),
            FileFormat::Text => (text::PLAIN_TEXT.as_str(), &["txt", "md"]),
        }
    }

    /// Prints a warning if the name of `file`, which has this format, ends like that of another, or if Moodle
    /// would reject it.
    pub(super) fn check_ending(self, file: &str, host: &mut dyn Host) {
        let (name, endings) = self.name_and_endings();
        if has_ending(file, endings.iter().copied()) {
            return;
        }
        let is_for_moodle = !matches!(self, FileFormat::Html | FileFormat::Json | FileFormat::Text);
        if is_for_moodle {
            return warn_at(file, &text::ending_for_moodle(name, endings[0]), host);
        }
        if !has_ending(file, MEDIA_ENDINGS.split(' ').chain(OTHER_ENDINGS.split(' '))) {
            return;
        }
        let mut message = text::other_ending(name, endings[0]);
        if self == FileFormat::Html && has_ending(file, ["pdf"]) {
            message = format!("{message} {}", text::PRINT_TO_PDF);
        }
        warn_at(file, &message, host);
    }
}

/// Returns whether `file` is named like an image, a video or an office document.
pub(super) fn names_media_format(file: &str) -> bool {
    has_ending(file, MEDIA_ENDINGS.split(' '))
}

fn has_ending<'a>(file: &str, endings: impl IntoIterator<Item = &'a str>) -> bool {
    let Some((_, ending)) = file.rsplit_once('.') else { return false };
    endings.into_iter().any(|other| other.eq_ignore_ascii_case(ending))
}
