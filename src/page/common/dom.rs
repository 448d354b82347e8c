//! Helpers for the DOM and its events. They render nothing and send no messages to the app.

pub mod clipboard;
pub mod clock;
pub mod double_click;
pub mod fetch;
pub mod files;
pub mod generated_file;
pub mod js;
pub mod key_buffer;
pub mod key_press;
pub mod measure;
pub mod module_script;
pub mod query;
pub mod single_file;
pub mod site_file;
pub mod style_sheet;
pub mod url;
pub mod wheel;
