//! The web app as one HTML file, `raftglass.html`. `www/single_file/` packs and loads it.

use super::{js, site_file};
use js_sys::{JSON, Object, Promise, Reflect};
use raftglass_view::share::saved_page::PageContent;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::window;

/// The folder in the URL of a packed script, which keeps it apart from the built-in lessons.
const SCRIPT_FOLDER: &str = "custom/";

#[wasm_bindgen]
extern "C" {
    /// Defined by `www/boot.js`, or in the single file by its loader.
    #[wasm_bindgen(js_name = raftglassPack, catch)]
    fn start_packing(content: &Object) -> Result<Promise, JsValue>;
}

thread_local! {
    static CONTENT: Option<JsValue> = read_content();
}

fn read_content() -> Option<JsValue> {
    JSON::parse(&window()?.document()?.get_element_by_id("page-content")?.text_content()?).ok()
}

/// Returns whether this page is the single file.
pub fn is_active() -> bool {
    CONTENT.with(Option::is_some)
}

/// Returns a field of the content that was saved with this page.
pub fn field(name: &str) -> Option<String> {
    CONTENT.with(|content| Reflect::get(content.as_ref()?, &name.into()).ok()?.as_string())
}

/// Returns whether `url` names the script that a teacher has packed into this page.
pub fn is_packed_script(url: &str) -> bool {
    is_active() && url.starts_with(SCRIPT_FOLDER)
}

/// Returns the URL parameter that selects the task that was saved with this page.
pub fn task_parameter() -> Option<String> {
    field("query").or_else(|| {
        let name = String::from(js_sys::encode_uri_component(&field("name")?));
        Some(format!("script-url={SCRIPT_FOLDER}{name}.raft"))
    })
}

/// Returns the text of a single file with this content, or of the plain web app. The error names a file that could
/// not be fetched.
pub async fn pack(content: Option<&PageContent>, title: Option<&String>) -> Result<String, String> {
    let mut fields = match content {
        None => vec![],
        Some(PageContent::Query(query)) => vec![("query", query)],
        Some(PageContent::Script { name, text }) => vec![("name", name), ("script", text)],
        Some(PageContent::Run(text)) => vec![("run", text)],
    };
    fields.extend(title.map(|title| ("title", title)));
    let packed = async {
        let fields: Vec<_> = fields.into_iter().map(|(name, value)| (name, value.into())).collect();
        let page = JsFuture::from(start_packing(&js::object(&fields))?).await?;
        page.as_string().ok_or(page)
    };
    packed.await.map_err(|error| {
        site_file::report_failure();
        js::error_message(&error)
    })
}
