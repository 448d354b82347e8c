//! A file that the page has generated.

use web_sys::Blob;
use yew::AttrValue;

#[derive(PartialEq, Debug)]
pub struct File {
    pub name: String,
    pub content: Content,
}

#[derive(PartialEq, Debug)]
pub enum Content {
    /// A text of this media type.
    Text(AttrValue, &'static str),
    /// A picture, and its address, which holds all of it.
    Picture(Blob, AttrValue),
}
