//! Raft's safety properties, and whether they hold. A violation stops the run.

mod highlight;

use crate::page::message::panels::InvariantsMsg;
use crate::page::message::timeline::TimelineMsg;
use crate::page::message::{Dialog, Msg};
use crate::page::panels::panel::{PanelContext, PanelState};
use crate::page::safety_stop::SafetyStop;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::cited::cited;
use crate::page::widgets::part::{Part, part};
use raftglass_embed::Panel;
use raftglass_sim::{Invariant, Setup, Violation, World};
use raftglass_text::{self as text, safety as words};
use raftglass_view::panels::invariants::safety_status::{Highlight, SafetyStatus, ViolatedProperty};
use yew::{AttrValue, Callback, Html, html};

pub struct SafetyPanel {
    status: SafetyStatus,
    /// Whether the simulator checks the properties.
    checks: bool,
    /// The violation that has stopped the run, until the run continues.
    stopped_by: Option<Violation>,
    /// Whether the last frame set a highlight.
    highlighted: bool,
    /// The warning that names the rules that are switched off.
    modified: Option<AttrValue>,
}

impl SafetyPanel {
    pub fn react(&mut self, context: &mut PanelContext, InvariantsMsg::Continue: &InvariantsMsg) {
        context.safety.before_time(context.run);
        context.run.playback.playing = true;
    }
}

impl PanelState for SafetyPanel {
    fn new(world: &World) -> SafetyPanel {
        let (checks, modified) = (world.checks_invariants(), modified(world.setup()));
        SafetyPanel {
            status: SafetyStatus::default(),
            checks,
            stopped_by: None,
            highlighted: false,
            modified,
        }
    }

    fn refresh(&mut self, context: &mut PanelContext, in_sight: bool) {
        self.stopped_by = context.safety.violation().copied();
        if in_sight {
            let world = context.run.session.world();
            self.checks = world.checks_invariants();
            self.status.refresh(world);
        }
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let (status, modified) = (self.status.clone(), self.modified.clone());
        part(List { status, checks: self.checks, modified, on: on.clone() })
    }

    fn paint(&mut self, _: &mut PanelContext) {
        // In every frame: the elements may have been rendered again.
        if self.highlighted || self.stopped_by.is_some() {
            highlight::set(self.stopped_by.and_then(|violation| Highlight::at(&[violation])));
        }
        self.highlighted = self.stopped_by.is_some();
    }

    fn retranslate(&mut self, context: &mut PanelContext) {
        self.modified = modified(context.run.session.world().setup());
    }
}

fn modified(setup: &Setup) -> Option<AttrValue> {
    setup.rules.modified().then(|| words::not_raft(setup).into())
}

/// The banner at the top of the page while a violation stops the run.
pub fn banner(safety: &SafetyStop, on: &Callback<Msg>) -> Html {
    safety.violation().map(|&violation| part(Banner { violation, on: on.clone() })).unwrap_or_default()
}

#[derive(PartialEq)]
struct Banner {
    violation: Violation,
    on: Callback<Msg>,
}

impl Part for Banner {
    fn view(&self) -> Html {
        let Banner { violation, on } = self;
        let explanation = text::violation(violation);
        html! {
            <section class="run-stopped" role="alert" aria-label={words::STOPPED}>
                <h2>{ words::stopped_by(violation) }</h2>
                <p>{ explanation.sentence }{" "}{ cited(explanation.section) }</p>
                <div class="bar">
                    { Button::new(words::WHY, Msg::Show(Panel::Promises)).view(on) }
                    { Button::new(words::SHARE_IT, Msg::Dialog(Some(Dialog::Share))).view(on) }
                    { Button::new(words::GO_ON_ANYWAY, InvariantsMsg::Continue.into()).view(on) }
                </div>
            </section>
        }
    }
}

#[derive(PartialEq)]
struct List {
    status: SafetyStatus,
    checks: bool,
    modified: Option<AttrValue>,
    on: Callback<Msg>,
}

impl Part for List {
    fn view(&self) -> Html {
        let (broken, all) = (self.status.broken.len(), Invariant::ALL.len());
        html! {
            <section class="panel promises" aria-label={words::PROMISES_TITLE}>
                <h2>{ words::PROMISES_TITLE }</h2>
                if self.checks {
                    <p class={if broken == 0 { "sum good" } else { "sum bad" }} role="status">
                        { words::properties_hold(broken, all) }
                    </p>
                } else {
                    <p class="sum">{ words::UNCHECKED }</p>
                }
                <p class="hint">{ words::PROMISES_ABOUT }</p>
                { Button::new(words::TO_THE_RULES, Msg::Show(Panel::Rules)).view(&self.on) }
                if let Some(modified) = &self.modified {
                    <p class="not-raft">{ modified }</p>
                }
                if broken > 0 {
                    <h3>{ words::BROKEN }</h3>
                    <ul>{ for self.status.broken.iter().map(|broken| violation_row(broken, &self.on)) }</ul>
                }
                { for words::FAMILIES.iter().map(|family| self.family(family)) }
            </section>
        }
    }
}

impl List {
    fn family(&self, family: &words::Family) -> Html {
        html! {
            <>
                <h3>{ family.title }</h3>
                <ul>{ for family.promises.iter().map(|invariant| property_row(*invariant, self.status.of(*invariant), self.checks)) }</ul>
            </>
        }
    }
}

fn property_row(invariant: Invariant, broken: Option<&ViolatedProperty>, checks: bool) -> Html {
    let (sentence, section) = words::promise(invariant);
    let (class, sign, state) = match broken {
        Some(ViolatedProperty { first, times }) => {
            ("broken", "✕", html! { <span class="state">{ words::broken_at(first, *times) }</span> })
        }
        // Only screen readers need the word.
        None if checks => ("holds", "✓", html! { <span class="unseen">{ words::HOLDS }</span> }),
        None => ("unchecked", "–", Html::default()),
    };
    html! {
        <li {class} data-invariant={invariant.name()}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <p><b>{ text::invariant_name(invariant) }</b>{" "}{ state }</p>
            <p class="sentence">{ sentence }{" "}{ cited(section) }</p>
        </li>
    }
}

/// A property's first violation, with a button that seeks to it.
fn violation_row(broken: &ViolatedProperty, on: &Callback<Msg>) -> Html {
    let explanation = text::violation(&broken.first);
    let seek = TimelineMsg::Event(broken.first.event);
    html! {
        <li class="broken">
            <span class="sign" aria-hidden="true">{ "✕" }</span>
            <p>{ explanation.sentence }{" "}{ cited(explanation.section) }</p>
            <p class="state">{ words::broken_at(&broken.first, broken.times) }</p>
            { Button::new(words::TO_THE_EVENT, seek.into()).view(on) }
        </li>
    }
}
