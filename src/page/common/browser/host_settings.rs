//! The settings of the host page when the element creates the iframe. `www/embed.js` passes them as a query string in
//! the iframe's name, which can be read before any message arrives, and is not sent to the server.
//!
//! | key | value |
//! |---|---|
//! | `theme`, `lang` | those of the page; changes arrive as messages |
//! | `course` | the hash of the course's name |
//! | `slide` | present in a slide |
//! | `file` | the bytes of the `src` file, one in each character |
//! | `script` | the URL parameter of that name, if it would make the iframe's URL too long |
//! | `link` | the URL that opens that file or script as a full page; empty if it is too long |
//! | `position` | the lesson's position when the reader left the page |

use web_sys::{UrlSearchParams, window};

thread_local! {
    static CONTEXT: Option<UrlSearchParams> = read();
}

fn read() -> Option<UrlSearchParams> {
    let name = js_sys::Reflect::get(&window()?.into(), &"name".into()).ok()?.as_string()?;
    UrlSearchParams::new_with_str(name.strip_prefix("raftglass&")?).ok()
}

/// Returns a value of the context. Without the element, there are none.
pub fn get(key: &str) -> Option<String> {
    CONTEXT.with(|context| context.as_ref()?.get(key))
}

pub fn is_in_element() -> bool {
    CONTEXT.with(Option::is_some)
}

pub fn is_in_slide() -> bool {
    get("slide").is_some()
}
