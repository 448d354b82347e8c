//! The listing of a run's actions or of a script, with virtual scrolling: only the lines in the viewport are
//! rendered.

use crate::page::common::dom::measure::{SizeObserver, spacer};
use raftglass_script::script::{self, Line, Step};
use raftglass_sim::{Actions, Setup};
use raftglass_view::common::virtual_scrolling::{Rows, VisibleRows};
use raftglass_view::panels::script::LINE;
use std::rc::Rc;
use std::sync::Arc;
use web_sys::Element;
use yew::{Component, Context, Html, NodeRef, Properties, classes, html};

#[derive(Clone, Debug)]
pub enum Source {
    /// A run's setup and actions.
    Record(Rc<Setup>, Actions),
    /// A script, and how many of its lines are shown.
    Script(Arc<[Line]>, usize),
}

impl PartialEq for Source {
    fn eq(&self, other: &Source) -> bool {
        match (self, other) {
            (Source::Record(_, one), Source::Record(_, other)) => one.first_difference(other).is_none(),
            (Source::Script(one, shown), Source::Script(other, other_shown)) => {
                Arc::ptr_eq(one, other) && shown == other_shown
            }
            _ => false,
        }
    }
}

impl Source {
    fn len(&self) -> usize {
        match self {
            Source::Record(_, actions) => actions.len() + 1,
            Source::Script(_, shown) => *shown,
        }
    }

    fn row(&self, number: usize) -> Row {
        match self {
            Source::Record(setup, actions) => {
                let Some(placed) = number.checked_sub(1).and_then(|index| actions.get(index)) else {
                    return Row { class: "setup", place: String::new(), text: script::print_setup(setup) };
                };
                let text = script::print_action(&placed.action);
                Row { class: "act", place: placed.place().to_string(), text }
            }
            Source::Script(lines, _) => lines.get(number).map_or_else(Row::default, Row::of),
        }
    }
}

#[derive(Default)]
struct Row {
    class: &'static str,
    place: String,
    text: String,
}

impl Row {
    fn of(line: &Line) -> Row {
        let (class, place) = match line {
            Line::Empty => ("", None),
            Line::Comment(_) | Line::Hint(_) | Line::Reason(_) | Line::Show(_) => ("comment", None),
            Line::Setup(_) | Line::Forbid(_) | Line::Button(_) | Line::Hide(_) | Line::AnyOrder => {
                ("setup", None)
            }
            Line::Goal { .. } => ("expect", None),
            Line::Prose(_)
            | Line::Prompt(_)
            | Line::Question(_)
            | Line::Answer { .. }
            | Line::Guess { .. } => ("speech", None),
            Line::Step { place, step: Step::Expect(_) } => ("expect", *place),
            Line::Step { place, step: Step::Wait(_) } => ("wait", *place),
            Line::Step { place, .. } => ("act", *place),
        };
        let text = match line {
            Line::Step { step, .. } => step.to_string(),
            // Hide which answer is correct.
            Line::Answer { text, .. } | Line::Guess { text, .. } => format!("· {text}"),
            Line::Reason(_) => String::new(),
            line => line.to_string(),
        };
        Row { class, place: place.map(|place| place.to_string()).unwrap_or_default(), text }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub source: Source,
    pub label: &'static str,
    /// The index of the script line that is being executed.
    #[prop_or_default]
    pub current: Option<usize>,
    #[prop_or_default]
    pub failed: bool,
}

/// The listing component. It follows a run's latest action or the current line of a script until the user
/// scrolls elsewhere.
pub struct Listing {
    viewport: NodeRef,
    size_observer: Option<SizeObserver>,
    scroll_top: f64,
    height: f64,
    follows: bool,
}

pub enum ListingMsg {
    Height(f64),
    Scrolled,
}

impl Component for Listing {
    type Message = ListingMsg;
    type Properties = Props;

    fn create(_: &Context<Listing>) -> Listing {
        Listing {
            viewport: NodeRef::default(),
            size_observer: None,
            scroll_top: 0.0,
            height: 400.0,
            follows: true,
        }
    }

    fn changed(&mut self, ctx: &Context<Listing>, before: &Props) -> bool {
        self.follows |= ctx.props().current != before.current;
        true
    }

    fn update(&mut self, ctx: &Context<Listing>, msg: ListingMsg) -> bool {
        let before = self.visible_rows(ctx);
        match msg {
            ListingMsg::Height(height) => self.height = height,
            ListingMsg::Scrolled => {
                let Some(viewport) = self.viewport.cast::<Element>() else { return false };
                self.scroll_top = f64::from(viewport.scroll_top());
                let remaining = f64::from(viewport.scroll_height())
                    - self.scroll_top
                    - f64::from(viewport.client_height());
                self.follows = ctx.props().current.is_none() && remaining < LINE;
            }
        }
        self.visible_rows(ctx) != before
    }

    fn rendered(&mut self, ctx: &Context<Listing>, first: bool) {
        let Some(viewport) = self.viewport.cast::<Element>() else { return };
        if first {
            let on_resize = ctx.link().callback(|(_, height)| ListingMsg::Height(height));
            self.size_observer = SizeObserver::new(&viewport, on_resize);
        }
        if !self.follows {
            return;
        }
        let (rows, skipped) = rows(&ctx.props().source);
        let target = match ctx.props().current {
            Some(line) => {
                let (scroll_top, height) = (viewport.scroll_top().into(), viewport.client_height().into());
                rows.towards(line.saturating_sub(skipped), scroll_top, height)
            }
            None => Some(f64::from(viewport.scroll_height())),
        };
        if let Some(target) = target {
            // The list's height is well below what an i32 holds.
            viewport.set_scroll_top(target as i32);
        }
    }

    fn view(&self, ctx: &Context<Listing>) -> Html {
        let Props { source, label, current, failed } = ctx.props();
        let VisibleRows { first, count, above, below } = self.visible_rows(ctx);
        let first = first + rows(source).1;
        let current_class = if *failed { "current failed" } else { "current" };
        let row = |number: usize| {
            let Row { class, place, text } = source.row(number);
            let is_current = *current == Some(number);
            let title = format!("{place} {text}");
            html! {
                <li key={number} class={classes!(class, is_current.then_some(current_class))} aria-current={is_current.then_some("step")} {title}>
                    <span class="number" aria-hidden="true">{ number + 1 }</span>
                    if !place.is_empty() {
                        <span class="place">{ place }{" "}</span>
                    }
                    { text }
                </li>
            }
        };
        html! {
            <div class="listing" ref={self.viewport.clone()} tabindex="0" role="region" aria-label={*label}
                onscroll={ctx.link().callback(|_| ListingMsg::Scrolled)}>
                { spacer(above) }
                <ol start={(first + 1).to_string()}>
                    { for (first..first + count).map(row) }
                </ol>
                { spacer(below) }
            </div>
        }
    }
}

impl Listing {
    fn visible_rows(&self, ctx: &Context<Listing>) -> VisibleRows {
        rows(&ctx.props().source).0.in_sight(self.scroll_top, self.height)
    }
}

/// Returns the row layout, and the number of leading lines that are skipped because browsers can scroll only
/// about 17 million pixels.
fn rows(source: &Source) -> (Rows, usize) {
    let count = source.len().min(400_000);
    (Rows::alike(count, LINE), source.len() - count)
}
