//! The storyboard of a lesson or challenge: every step's picture and text in one HTML document without scripts.
//! With the answer key, it is the author's check; without, it is the handout.

mod markup;
pub mod steps;
#[cfg(test)]
mod tests;

use crate::common::shape::escaped;
use raftglass_input::{Pause, block_on};
use raftglass_script::script::{Challenge, Review, Script};
use raftglass_text::{self as text, share::storyboard as labels};

/// The style sheet of the document.
pub const STYLE: &str = include_str!("storyboard/storyboard.css");

/// Maximum number of steps, each of which adds a picture of some 20 kB.
pub const MAX_STEPS: usize = 200;

/// The form of a storyboard.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    /// With each question's key and reasons, a challenge's hints and solution, and the warnings.
    WithKey,
    Handout,
}

impl Form {
    /// Returns the name of the storyboard's file, for a script's file name without its extension.
    #[must_use]
    pub fn file_name(self, stem: &str) -> String {
        format!("{stem}-{}.html", if self == Form::WithKey { "storyboard" } else { "handout" })
    }
}

/// A rendered storyboard.
#[derive(Clone, Debug)]
pub struct Storyboard {
    title: String,
    body: String,
    /// The keys, and the line that has failed, if any. The storyboard then ends there, and says so.
    pub review: Review,
}

impl Storyboard {
    /// Returns the self-contained document.
    #[must_use]
    pub fn document(&self) -> String {
        self.document_with(&format!("<style>\n{STYLE}</style>\n"))
    }

    /// Returns the document without [`STYLE`], for a page whose policy forbids inline styles.
    #[must_use]
    pub fn unstyled_document(&self) -> String {
        self.document_with("")
    }

    fn document_with(&self, style: &str) -> String {
        format!(
            "<!doctype html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <title>{title}</title>\n{style}</head>\n<body>\n<main>\n<h1>{title}</h1>\n{}</main>\n</body>\n</html>\n",
            text::language().tag(),
            self.body,
            title = escaped(&self.title),
        )
    }
}

/// Runs a lesson or challenge for at most `max_events` events, and renders its storyboard.
///
/// # Errors
/// Returns a message for the user if the script has no steps, or more than [`MAX_STEPS`].
pub fn storyboard(script: &Script, title: &str, form: Form, max_events: u64) -> Result<Storyboard, String> {
    block_on(storyboard_in_pieces(script, title, form, max_events, &mut async |_, _| {}))
}

/// Like [`storyboard`], but awaits `pause` before each step of a lesson. The progress counts the script's lines.
///
/// # Errors
/// Returns the same errors as [`storyboard`].
pub async fn storyboard_in_pieces(
    script: &Script,
    title: &str,
    form: Form,
    max_events: u64,
    pause: &mut impl Pause,
) -> Result<Storyboard, String> {
    if !script.is_for_readers() {
        return Err(labels::NO_STEPS.to_string());
    }
    let challenge = Challenge::with_optional_goals(script);
    if steps::count(script) > MAX_STEPS {
        return Err(labels::too_many_steps(MAX_STEPS));
    }
    let review = script.review(max_events);
    let steps = match challenge {
        Some(challenge) => markup::challenge(&challenge, form, max_events),
        None => {
            // The line that reaches the event limit need not run a second time.
            let end = review.failure.as_ref().filter(|failure| {
                matches!(failure.why, raftglass_script::script::WhyFailed::TooManyEvents(_))
            });
            let steps = steps::of(script, end.map_or(usize::MAX, |failure| failure.line - 1), pause)
                .await
                .ok_or_else(|| labels::too_many_steps(MAX_STEPS))?;
            steps.iter().map(|step| markup::step(step, script, &review, form)).collect()
        }
    };
    Ok(Storyboard { title: title.to_owned(), body: markup::warnings(&review, form) + &steps, review })
}
