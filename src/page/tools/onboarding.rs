//! The onboarding checklist of a first visit: actions to try in order, each with a button that performs it.

use crate::page::browser;
use crate::page::message::tools::OnboardingMsg;
use crate::page::message::{Dialog, Msg, Selection};
use crate::page::run_state::RunState;
use crate::page::widgets::buttons::{Button, close_button};
use crate::page::widgets::icons::icon;
use raftglass_embed::Panel;
use raftglass_sim::{Action, World};
use raftglass_text::{self as text, palette};
use raftglass_view::shared_models::onboarding::{Checklist, FirstThing, partition, two_groups};
use raftglass_view::shared_models::views;
use yew::{Callback, Html, html};

pub struct Onboarding {
    shown: bool,
    tried: Checklist,
    /// Whether each button is enabled, in the order of [`FirstThing::ALL`].
    enabled: [bool; FirstThing::ALL.len()],
}

const PREFERENCE_KEY: &str = "first-things";
const DISMISSED: &str = "dismissed";
const WANTED: &str = "wanted";

const CHECK_MARK: &str = "M4 10.5l1.4-1.4 3 3L15 5.5l1.4 1.4-8 8z";

impl Onboarding {
    pub fn new(world: &World) -> Onboarding {
        let mut tried = Checklist::default();
        tried.refresh(world);
        let shown = browser::preference(PREFERENCE_KEY).as_deref() != Some(DISMISSED);
        Onboarding { shown, tried, enabled: [false; 3] }
    }

    pub fn handle_message(&mut self, run: &mut RunState, msg: OnboardingMsg) {
        match msg {
            OnboardingMsg::Try(step) => {
                if let Some(msg) = action(step, run.session.world()) {
                    run.on.emit(msg);
                    if !run.playback.playing {
                        run.on.emit(Msg::PlayPause);
                    }
                }
            }
            OnboardingMsg::Dismiss => {
                self.shown = false;
                browser::set_preference(PREFERENCE_KEY, DISMISSED);
            }
            OnboardingMsg::Show => {
                self.shown = true;
                self.tried.watched();
                browser::set_preference(PREFERENCE_KEY, WANTED);
                run.on.emit(Msg::Select(Selection::Nothing));
                run.on.emit(Msg::ShowPanel(Panel::Details));
            }
        }
    }

    pub fn refresh(&mut self, run: &RunState) {
        let world = run.session.world();
        self.tried.refresh(world);
        let has_leader = views::leader(world).is_some();
        self.enabled = [has_leader, has_leader, two_groups(world).is_some()];
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        if !self.shown {
            return Html::default();
        }
        html! {
            <section class="panel firsts" aria-labelledby="firsts-title">
                <header>
                    <h2 id="firsts-title">{ palette::FIRST_THINGS }</h2>
                    { close_button(on, OnboardingMsg::Dismiss.into()) }
                </header>
                // Not an `ol`, because automated clients would count its items as error messages of the page.
                <div role="list">
                    { for FirstThing::ALL.into_iter().zip(self.enabled)
                        .filter(|(step, _)| self.tried.to_watch().contains(&Some(*step)))
                        .map(|(step, enabled)| self.item(step, enabled, on)) }
                </div>
                <p class="firsts-own">
                    { Button { class: "quiet", ..Button::new(text::debug_dialog::DEBUG, Msg::Dialog(Some(Dialog::Debug))) }.view(on) }
                </p>
                if self.tried.all() {
                    <footer>
                        <p class="hint">{ palette::ALL_TRIED }</p>
                        { Button::new(text::lessons::LEARN, Msg::Dialog(Some(Dialog::Learn))).primary().view(on) }
                    </footer>
                }
            </section>
        }
    }

    fn item(&self, step: FirstThing, enabled: bool, on: &Callback<Msg>) -> Html {
        let (label, hint) = match step {
            FirstThing::SendACommand => (palette::SEND_A_COMMAND, palette::WATCH_COMMAND),
            FirstThing::CrashTheLeader => (palette::CRASH_THE_LEADER, palette::WATCH_CRASH),
            FirstThing::CutTheNetwork => (palette::CUT_THE_NETWORK, palette::WATCH_CUT),
        };
        let tried = self.tried.has(step);
        let class = if tried { "" } else { "main" };
        let button = Button { enabled, class, ..Button::new(label, OnboardingMsg::Try(step).into()) };
        html! {
            <div role="listitem">
                { button.view(on) }
                if tried {
                    <span class="firsts-mark">{ icon(CHECK_MARK) }<span class="unseen">{ palette::TRIED }</span></span>
                }
                <p class="hint">{ hint }</p>
            </div>
        }
    }
}

/// Returns the message that performs a checklist item, or `None` if there is no leader.
fn action(step: FirstThing, world: &World) -> Option<Msg> {
    let (server, _) = views::leader(world)?;
    match step {
        FirstThing::SendACommand => Some(Msg::Propose(text::COMMAND_HINT.to_string())),
        FirstThing::CrashTheLeader => Some(Msg::Act(Action::Crash { server })),
        FirstThing::CutTheNetwork => Some(Msg::ActAll(partition(world).into())),
    }
}
