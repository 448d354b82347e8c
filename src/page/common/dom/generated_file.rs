//! A file that the page has generated.

use web_sys::Blob;
use yew::AttrValue;

/// A generated file for the user to download.
#[derive(PartialEq, Debug)]
pub struct File {
    pub name: String,
    pub content: Content,
}

#[derive(PartialEq, Debug)]
pub enum Content {
    /// Text and its media type.
    Text(AttrValue, &'static str),
    /// A CSV file in any encoding, and its text.
    Table(Vec<u8>, AttrValue),
    /// An image and its data URL.
    Picture(Blob, AttrValue),
    /// A zip file, and the name and text of each file in it.
    Archive(Vec<u8>, Vec<(String, AttrValue)>),
}
