//! Shared components and DOM helpers, the messages to the app, and the context of the open run.

pub mod address;
pub mod buttons;
pub mod cited;
pub mod clipboard;
pub mod clock;
pub mod context;
pub mod copy_field;
pub mod dialog;
pub mod files;
pub mod icons;
pub mod key_press;
mod labels;
pub mod log_marks;
pub mod measure;
pub mod message;
pub mod order;
pub mod part;
pub mod safety_stop;
pub mod script_start;
pub mod shapes;
pub mod table;
pub mod take_once;
pub mod typed_ahead;
pub mod wheel;
pub mod why;

pub use message::Msg;
