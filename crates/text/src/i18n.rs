//! Translation: labels, catalogues and the current language.

#[macro_use]
pub(crate) mod label;
pub(crate) mod catalogue;
pub(crate) mod language;
pub(crate) mod placeholders;
#[cfg(test)]
mod po;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
#[cfg(all(feature = "yew", target_arch = "wasm32"))]
pub(crate) mod yew_conversions;
