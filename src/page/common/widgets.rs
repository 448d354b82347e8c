//! Small components that several parts of the page share.

pub mod buttons;
pub mod citation;
pub mod copy_field;
pub mod dialog;
pub mod download;
pub mod file_picker;
pub mod icons;
pub mod loading;
pub mod log_marks;
pub mod memoized_component;
pub mod shapes;
pub mod table;
pub mod why;
