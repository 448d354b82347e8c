//! The keyboard focus and the scroll position of a task's card.

use super::card_keys::find;
use crate::page::common::dom::key_press::is_field;
use crate::page::common::dom::measure::viewport_bounds;
use crate::page::common::dom::query::{focus_without_scrolling, host_has_focus, scroll_to};
use web_sys::{Element, HtmlElement, window};

/// The selector of the card's text.
const TEXT: &str = ".lesson-says";

/// The keyboard focus of a card: the element that had it last, and the selector of the element that gets it
/// next.
pub struct CardFocus {
    last: Option<Element>,
    next: Option<(&'static str, Scroll)>,
}

/// The scroll target after the focus has moved to a card.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scroll {
    /// Scrolls to the title of an exercise. Other cards leave the ring in view.
    Start,
    /// Scrolls the card to the focused hint, and to the buttons below it as far as they fit.
    Hint,
    /// Scrolls the card to the answers, so that the right one is visible.
    RightAnswer,
}

impl Default for CardFocus {
    /// Focuses the card's text once the card is rendered.
    fn default() -> CardFocus {
        CardFocus { last: None, next: Some((TEXT, Scroll::Start)) }
    }
}

impl CardFocus {
    /// Focuses the card's element with this selector, once it is rendered.
    pub fn request(&mut self, selector: &'static str, scroll: Scroll) {
        self.next = Some((selector, scroll));
    }

    /// Applies a pending focus request after rendering. If the focused button was removed, focuses the text
    /// of the next step. Returns `None` if the focus was not moved.
    pub fn apply(&mut self) -> Option<()> {
        let document = window()?.document()?;
        let active = document.active_element()?;
        let is_in_card = active.closest(".lesson-card").ok()?.is_some();
        if let Some((selector, scroll)) = self.next
            && let Some(found) = find(&format!(".lesson-card {selector}"))
        {
            self.next = None;
            match scroll {
                Scroll::Start => scroll_card_to(".exercise > .lesson-place"),
                Scroll::Hint => [".lesson-go", selector].into_iter().for_each(scroll_card_to),
                Scroll::RightAnswer => scroll_to_right_answer(),
            }
            // The first note of a script can appear while the user types.
            return (is_in_card || !is_field(&active)).then(|| focus(&found))?;
        }
        if is_in_card {
            self.last = Some(active);
            return None;
        }
        let is_lost = active.tag_name() == "BODY" && !document.contains(Some(self.last.as_ref()?));
        if !is_lost {
            self.last = None;
            return None;
        }
        // The next step may not be rendered yet.
        focus(&find(TEXT)?)
    }
}

/// Scrolls to as many answers as fit, and then to the first right one that the learner missed, or else chose.
fn scroll_to_right_answer() {
    for selector in [".choices", ".choices > [data-taken=right]", ".choices > [data-taken=missed]"] {
        scroll_card_to(selector);
        scroll_above_verdict(selector);
    }
}

/// Scrolls the page until the verdict, which sticks to the window's lower edge, no longer covers an element.
fn scroll_above_verdict(selector: &str) -> Option<()> {
    let bounds = viewport_bounds(find(selector)?.as_ref());
    let covered = bounds.y + bounds.height - viewport_bounds(find(".lesson-go")?.as_ref()).y;
    window()?.scroll_by_with_x_and_y(0.0, covered.min(bounds.y).max(0.0).ceil());
    Some(())
}

/// Scrolls the element with this selector into view.
pub fn scroll_card_to(selector: &str) {
    find(selector).inspect(|element| scroll_to(element));
}

/// Focuses an element without scrolling, unless the host page has the focus.
pub fn focus(element: &HtmlElement) -> Option<()> {
    (!host_has_focus()).then(|| focus_without_scrolling(element))
}
