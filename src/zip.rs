//! Writes zip files, for the CLI's SCORM packages and the page's exams.

use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::io::Write as _;

/// Deflate level, out of 10. Higher levels are slower and save little.
const COMPRESSION_LEVEL: u8 = 6;

/// Returns a zip file that contains `files`, each given as its name and content. `modified` is their Unix time,
/// in seconds.
pub fn zip(files: &[(String, impl AsRef<[u8]>)], modified: i64) -> Result<Vec<u8>, rawzip::Error> {
    let mut output = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut output);
    for (name, content) in files {
        let bytes = content.as_ref();
        let file = archive
            .new_file(name.as_str())
            .compression_method(CompressionMethod::DEFLATE)
            .last_modified(UtcDateTime::from_unix(modified));
        let (mut entry, config) = file.start()?;
        // The descriptor needs the checksum of the uncompressed bytes, while the entry receives the
        // compressed ones.
        let mut writer = config.wrap(std::io::sink());
        writer.write_all(bytes)?;
        let (_, descriptor) = writer.finish()?;
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(bytes, COMPRESSION_LEVEL))?;
        entry.finish(descriptor)?;
    }
    archive.finish()?;
    Ok(output)
}
