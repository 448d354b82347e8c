//! Reads the content of a page from *Save as a web page*, as data. `www/single_file/pack.js` writes it.

use raftglass_run::share::SharedTask;
use raftglass_script::script::{Script, with_units};
use raftglass_text::share::web_page as text;
use std::collections::BTreeMap;

/// The end of the start tag of the element with the content, which is JSON without any `<`.
const START: &str = "id=\"page-content\">";

/// The lesson, challenge or run that a saved page opens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PageContent {
    /// A built-in task, as a URL parameter such as `lesson=figure-8`.
    Query(String),
    /// A custom lesson or challenge. Its name is part of a result code.
    Script { name: String, text: String },
    /// The text of a run file.
    Run(String),
}

impl PageContent {
    /// Returns the query or fragment of a link that opens the task at its beginning, or `None` for a run.
    #[must_use]
    pub fn task_link(&self) -> Option<String> {
        match self {
            PageContent::Query(query) => Some(format!("?{query}")),
            PageContent::Script { name, text } => {
                let task = SharedTask { name: name.clone(), script: Script::parse(text).ok()? };
                Some(format!("#{}", task.to_fragment()))
            }
            PageContent::Run(_) => None,
        }
    }

    /// Returns the content of a saved page, or `None` for any other file.
    ///
    /// # Errors
    /// Returns a message for the user if the page is the plain web app, or its content is damaged.
    pub fn read(bytes: &[u8]) -> Result<Option<PageContent>, String> {
        let Ok(page) = raftglass_input::decode(bytes) else { return Ok(None) };
        let Some((_, rest)) = Some(&page)
            .filter(|page| page.trim_start().starts_with('<'))
            .and_then(|page| page.split_once(START))
        else {
            return Ok(None);
        };
        let json = rest.split('<').next().unwrap_or_default();
        let mut fields: BTreeMap<String, String> =
            serde_json::from_str(json).map_err(|_| text::DAMAGED.to_string())?;
        Ok(Some(match ["query", "name", "script", "run"].map(|key| fields.remove(key)) {
            [_, Some(name), Some(text), _] => PageContent::Script { name, text: with_units(&text) },
            [Some(query), ..] => PageContent::Query(query),
            [.., Some(run)] => PageContent::Run(run),
            _ => return Err(text::NO_CONTENT.to_string()),
        }))
    }
}
