//! Recognizes lists of result codes and saved pages among the files that are dropped, picked or pasted.

use crate::page::common::dom::files::bytes_of;
use crate::page::common::message::exits::can_leave;
use crate::page::common::message::open_request::OpenRequest;
use crate::page::learn::url_script;
use raftglass_embed::{self as embed, Options};
use raftglass_run::share::{FromFile, MAX_FILE_BYTES, from_graded_file};
use raftglass_text::cli;
use raftglass_text::share::{grading, web_page};
use raftglass_view::share::grading::{Table, contains_code};
use raftglass_view::share::saved_page::PageContent;
use web_sys::File;

pub enum TeachingFile {
    Codes(Table),
    /// A saved page with a built-in task.
    Task(Box<OpenRequest>),
    /// The script or run in a saved page, as a file.
    Packed {
        name: String,
        text: String,
    },
    Other,
}

/// Reads a file. The error is a message for the user.
pub async fn read(file: &File) -> Result<TeachingFile, String> {
    let name = file.name().to_ascii_lowercase();
    let extension = name.rsplit('.').next().unwrap_or_default();
    if ["xlsx", "xls", "ods", "numbers"].contains(&extension) {
        return Err(cli::NO_TABLE.to_string());
    }
    let is_table = ["csv", "tsv"].contains(&extension);
    let bytes = match file.size() > MAX_FILE_BYTES as f64 {
        true if is_table => return Err(cli::too_long(MAX_FILE_BYTES)),
        true => Vec::new(),
        false => bytes_of(file).await.unwrap_or_default(),
    };
    Ok(match PageContent::read(&bytes)? {
        None if is_table || extension != "raft" && is_list(&bytes) => {
            TeachingFile::Codes(Table::read(&bytes)?)
        }
        None if extension == "zip" && !can_leave() => return Err(grading::ZIPPED.to_string()),
        _ if !can_leave() => return Err(web_page::ONLY_ITS_TASK.to_string()),
        None => TeachingFile::Other,
        Some(PageContent::Script { name, text }) => {
            TeachingFile::Packed { name: format!("{name}.raft"), text }
        }
        Some(PageContent::Run(text)) => TeachingFile::Packed { name: "run.txt".to_owned(), text },
        Some(PageContent::Query(query)) => {
            let is_task =
                ["lesson", "challenge", "practice", "rules"].iter().any(|name| query.starts_with(name));
            let script = embed::parse(&query)
                .0
                .script
                .filter(|_| is_task)
                .ok_or_else(|| web_page::DAMAGED.to_string())?;
            TeachingFile::Task(
                url_script::open_at_start(Options { script: Some(script), ..Options::default() }).into(),
            )
        }
    })
}

fn is_list(bytes: &[u8]) -> bool {
    let text = raftglass_input::decode_lossy(bytes);
    // A lesson may show its students what a code looks like.
    contains_code(&text) && !matches!(from_graded_file(bytes), Ok(FromFile::Script(_)))
}
