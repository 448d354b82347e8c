//! The web app as one HTML file, `raftglass.html`. `www/single_file/` packs and loads it.

use super::site_file;
use js_sys::{Object, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::window;

/// The folder under which `www/single_file/loader.js` serves a packed script.
const SCRIPT_FOLDER: &str = "custom/";

#[wasm_bindgen]
extern "C" {
    /// Defined by `www/boot.js`, or in the single file by its loader.
    #[wasm_bindgen(js_name = raftglassPack, catch)]
    fn start_packing(content: &Object) -> Result<Promise, JsValue>;
}

/// The lesson, challenge or run that a packed page opens.
#[derive(Clone)]
pub enum PageContent {
    /// Nothing: the plain web app.
    Empty,
    /// A built-in task, as a URL parameter such as `lesson=figure-8`.
    Query(String),
    /// A custom lesson or challenge. Its name is part of a result code.
    Script { name: String, text: String },
    /// The text of a run file.
    Run(String),
}

fn root_attribute(name: &str) -> Option<String> {
    window()?.document()?.document_element()?.get_attribute(name)
}

/// Returns whether this page is the single file.
pub fn is_active() -> bool {
    root_attribute("data-single-file").is_some()
}

/// Returns whether `url` names the script that a teacher has packed into this page.
pub fn is_packed_script(url: &str) -> bool {
    is_active() && url.starts_with(SCRIPT_FOLDER)
}

/// Returns the query that opens the file's content, if the browser did not allow it in the URL.
pub fn fallback_query() -> Option<String> {
    root_attribute("data-query")
}

/// Returns the text of a single file with this content. The error names a file that could not be fetched.
pub async fn pack(content: &PageContent) -> Result<String, String> {
    let fields: &[(&str, &String)] = match content {
        PageContent::Empty => &[],
        PageContent::Query(query) => &[("query", query)],
        PageContent::Script { name, text } => &[("name", name), ("script", text)],
        PageContent::Run(text) => &[("run", text)],
    };
    let packed = async {
        let object = Object::new();
        for (key, value) in fields {
            Reflect::set(&object, &(*key).into(), &(*value).into())?;
        }
        let page = JsFuture::from(start_packing(&object)?).await?;
        page.as_string().ok_or(page)
    };
    packed.await.map_err(|error| {
        site_file::report_failure();
        error.dyn_ref::<js_sys::Error>().map(|error| error.message().into()).unwrap_or_default()
    })
}
