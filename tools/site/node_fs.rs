//! The functions of `std::fs` that `learn_pages` needs, for wasm32. They call Node's file system.

use std::io;
use std::path::Path;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(module = "node:fs")]
extern "C" {
    #[wasm_bindgen(catch, js_name = readFileSync)]
    fn read_file(path: &str, encoding: &str) -> Result<String, JsValue>;

    #[wasm_bindgen(catch, js_name = writeFileSync)]
    fn write_file(path: &str, contents: &str) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, js_name = mkdirSync)]
    fn create_dir(path: &str, options: &JsValue) -> Result<(), JsValue>;
}

pub fn read_to_string(path: impl AsRef<Path>) -> io::Result<String> {
    read_file(&path.as_ref().to_string_lossy(), "utf8").map_err(io_error)
}

pub fn write(path: impl AsRef<Path>, contents: impl AsRef<str>) -> io::Result<()> {
    write_file(&path.as_ref().to_string_lossy(), contents.as_ref()).map_err(io_error)
}

pub fn create_dir_all(path: impl AsRef<Path>) -> io::Result<()> {
    let options = js_sys::JSON::parse(r#"{ "recursive": true }"#).map_err(io_error)?;
    create_dir(&path.as_ref().to_string_lossy(), &options).map_err(io_error)
}

fn io_error(thrown: JsValue) -> io::Error {
    io::Error::other(String::from(thrown.unchecked_into::<js_sys::Error>().message()))
}
