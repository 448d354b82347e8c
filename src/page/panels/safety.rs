//! The safety panel, which lists Raft's safety properties and whether they hold, and the banner shown when a
//! violation stops the run.

mod highlight;

use crate::page::common::message::panels::InvariantsMsg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::safety_stop::SafetyStop;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::{Part, part};
use crate::page::panels::panel::{PanelContext, PanelState};
use raftglass_embed::Panel;
use raftglass_sim::{Invariant, Setup, Violation, World};
use raftglass_text as text;
use raftglass_text::panels::{rules, safety};
use raftglass_view::panels::safety::{Highlight, SafetyStatus, ViolatedProperty};
use yew::{AttrValue, Callback, Html, html};

pub struct SafetyPanel {
    status: SafetyStatus,
    /// Whether the simulator checks the properties.
    checks_enabled: bool,
    /// The warning that names the rules that are switched off.
    rules_warning: Option<AttrValue>,
}

/// Highlights the servers and log entries of the violation that stops the run.
#[derive(Default)]
pub struct ViolationHighlight {
    is_shown: bool,
}

impl ViolationHighlight {
    pub fn paint(&mut self, safety: &SafetyStop) {
        // In every frame: the elements may have been rendered again.
        let violation = safety.violation();
        if self.is_shown || violation.is_some() {
            highlight::set(violation.and_then(|violation| Highlight::at(&[*violation])));
        }
        self.is_shown = violation.is_some();
    }
}

impl PanelState for SafetyPanel {
    fn new(world: &World) -> SafetyPanel {
        let (checks_enabled, rules_warning) =
            (world.checks_invariants(), modified_rules_warning(world.setup()));
        SafetyPanel { status: SafetyStatus::default(), checks_enabled, rules_warning }
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        if visible {
            let world = context.run.session.world();
            self.checks_enabled = world.checks_invariants();
            self.status.refresh(world);
        }
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let (status, rules_warning) = (self.status.clone(), self.rules_warning.clone());
        part(PropertyList { status, checks_enabled: self.checks_enabled, rules_warning, on: on.clone() })
    }

    fn retranslate(&mut self, context: &mut PanelContext) {
        self.rules_warning = modified_rules_warning(context.run.session.world().setup());
    }
}

/// Returns a warning that names the rules that are switched off, or `None` if the setup follows the paper.
fn modified_rules_warning(setup: &Setup) -> Option<AttrValue> {
    let warning = || format!("{} {}", text::NOT_RAFT_ABOUT, rules::changed(&safety::rules_off(setup)));
    setup.rules.modified().then(|| warning().into())
}

/// Renders the banner at the top of the page while a violation stops the run.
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
            <section class="run-stopped" role="alert" aria-label={safety::STOPPED}>
                <h2>{ safety::stopped_by(violation) }</h2>
                <p>{ explanation.sentence }{" "}{ citation(explanation.section) }</p>
                <div class="bar">
                    { Button::new(safety::WHY, Msg::ShowPanel(Panel::Promises)).view(on) }
                    { Button::new(safety::SHARE_IT, Msg::Dialog(Some(Dialog::Share))).view(on) }
                    { Button::new(safety::GO_ON_ANYWAY, InvariantsMsg::Continue.into()).view(on) }
                </div>
            </section>
        }
    }
}

#[derive(PartialEq)]
struct PropertyList {
    status: SafetyStatus,
    checks_enabled: bool,
    rules_warning: Option<AttrValue>,
    on: Callback<Msg>,
}

impl Part for PropertyList {
    fn view(&self) -> Html {
        let (violated_count, total) = (self.status.broken.len(), Invariant::ALL.len());
        html! {
            <section class="panel promises" aria-label={safety::PROMISES_TITLE}>
                <h2>{ safety::PROMISES_TITLE }</h2>
                if self.checks_enabled {
                    <p class={if violated_count == 0 { "sum good" } else { "sum bad" }} role="status">
                        { safety::properties_hold(violated_count, total) }
                    </p>
                } else {
                    <p class="sum">{ safety::UNCHECKED }</p>
                }
                <p class="hint">{ safety::PROMISES_ABOUT }</p>
                { Button::new(safety::TO_THE_RULES, Msg::ShowPanel(Panel::Rules)).view(&self.on) }
                if let Some(rules_warning) = &self.rules_warning {
                    <p class="not-raft">{ rules_warning }</p>
                }
                if violated_count > 0 {
                    <h3>{ safety::BROKEN }</h3>
                    <ul>{ for self.status.broken.iter().map(|violated| violation_row(violated, &self.on)) }</ul>
                }
                { for safety::FAMILIES.iter().map(|family| self.family(family)) }
            </section>
        }
    }
}

impl PropertyList {
    fn family(&self, family: &safety::Family) -> Html {
        html! {
            <>
                <h3>{ family.title }</h3>
                <ul>{ for family.promises.iter().map(|invariant| property_row(*invariant, self.status.of(*invariant), self.checks_enabled)) }</ul>
            </>
        }
    }
}

fn property_row(invariant: Invariant, violated: Option<&ViolatedProperty>, checks_enabled: bool) -> Html {
    let (sentence, section) = safety::promise(invariant);
    let (class, symbol, state) = match violated {
        Some(ViolatedProperty { first, times }) => {
            ("broken", "✕", html! { <span class="state">{ safety::broken_at(first, *times) }</span> })
        }
        // Only screen readers need the word.
        None if checks_enabled => ("holds", "✓", html! { <span class="unseen">{ safety::HOLDS }</span> }),
        None => ("unchecked", "–", Html::default()),
    };
    html! {
        <li {class} data-invariant={invariant.name()}>
            <span class="sign" aria-hidden="true">{ symbol }</span>
            <p><b>{ text::invariant_name(invariant) }</b>{" "}{ state }</p>
            <p class="sentence">{ sentence }{" "}{ citation(section) }</p>
        </li>
    }
}

/// Renders a property's first violation, with a button that seeks to it.
fn violation_row(violated: &ViolatedProperty, on: &Callback<Msg>) -> Html {
    let explanation = text::violation(&violated.first);
    let seek = TimelineMsg::SeekEvent(violated.first.event);
    html! {
        <li class="broken">
            <span class="sign" aria-hidden="true">{ "✕" }</span>
            <p>{ explanation.sentence }{" "}{ citation(explanation.section) }</p>
            <p class="state">{ safety::broken_at(&violated.first, violated.times) }</p>
            { Button::new(safety::TO_THE_EVENT, seek.into()).view(on) }
        </li>
    }
}
