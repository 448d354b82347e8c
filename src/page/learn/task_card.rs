//! The card of the open task, with the state that only the page needs: the focus, and an exam question's form.

use super::card_focus::{CardFocus, Scroll};
use super::card_keys::CardKeys;
use super::page_overflow::PageOverflow;
use super::practice::question::{QuestionTask, QuestionView};
use super::practice::question_code::QuestionCode;
use super::step_scrolling::StepScrolling;
use super::{card, challenge_card, lesson_card, offer_card, playable};
use crate::page::common::dom::url::shows_exits;
use crate::page::common::message::Msg;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::{Part, part};
use raftglass_text::learn::{challenges, practice_ui};
use raftglass_text::panels::scripts;
use raftglass_view::embedding::presenter_keys::Press;
use raftglass_view::learn::challenge::ChallengeView;
use raftglass_view::learn::learning::{Learning, Offer};
use raftglass_view::learn::step::{StepContent, StepView};
use raftglass_view::learn::task::TaskKind;
use yew::{Callback, Html};

#[derive(Default)]
pub struct CardState {
    pub focus: CardFocus,
    overflow: PageOverflow,
    scrolling: StepScrolling,
    question: Option<QuestionTask>,
}

impl CardState {
    /// Updates the page's length, its scroll position and the focus for the rendered card.
    pub fn after_render(&mut self, learning: &Learning, is_playing: bool) {
        self.overflow.watch();
        if learning.has_card() && learning.playable().is_none() {
            self.focus.apply();
            self.scrolling.apply(learning, is_playing);
        }
    }

    /// Opens, updates or closes the form of the exam question, and passes its score to `learning`.
    pub fn refresh(&mut self, learning: &mut Learning, run: &RunState) {
        let Some((posed, code)) = learning.question().zip(QuestionCode::loaded()) else {
            self.question = None;
            return;
        };
        let question = self.question.get_or_insert_with(|| (code.start)(posed.clone(), &mut self.focus));
        let script_player = learning.player.as_ref().map(|player| &player.script_player);
        question.refresh(script_player, run.session.has_new_violations());
        learning.question_score.clone_from(&question.view.score);
    }

    pub fn handle_message(&mut self, run: &RunState, msg: &TaskMsg) {
        if let Some((question, code)) = self.question.as_mut().zip(QuestionCode::loaded()) {
            (code.handle_message)(question, run, &mut self.focus, msg);
        } else if let TaskMsg::Hint = msg {
            self.focus.request(".needed:last-child", Scroll::Hint);
        }
    }

    /// Returns the message that answers an open exam question, reveals its answer, or hides that again.
    pub fn question_message(&self, press: Press) -> Option<TaskMsg> {
        let question = self.question.as_ref()?;
        match (press, &question.view) {
            (Press::Next, view) if view.answer.is_some() => None,
            (Press::Next, view) if view.draft().is_some() => Some(TaskMsg::Submit),
            (Press::Next, _) => shows_exits().then_some(TaskMsg::Reveal(true)),
            (Press::Back, view) => view.is_revealed.then_some(TaskMsg::Reveal(false)),
            _ => None,
        }
    }

    /// Returns the keys that the card needs.
    pub fn keys(&self, learning: &Learning) -> CardKeys {
        if learning.offer().is_some() {
            return if self.question.is_some() { CardKeys::All } else { CardKeys::None };
        }
        if let Some(QuestionTask { view, .. }) = &self.question {
            return match (&view.result, &view.answer) {
                (Some(_), _) => CardKeys::All,
                _ if view.posed.is_demonstration => CardKeys::None,
                (None, None) => CardKeys::AllBeforeAnswer,
                (None, Some(_)) => CardKeys::All,
            };
        }
        if learning.kind() == Some(TaskKind::Rules) {
            return CardKeys::All;
        }
        match learning.shown_step() {
            Some(StepView { content: StepContent::Question { answers, .. }, revisited: false, .. })
                if !answers.is_empty() =>
            {
                CardKeys::Digits
            }
            _ => CardKeys::None,
        }
    }

    pub fn view(&self, learning: &Learning, on: &Callback<Msg>) -> Html {
        if let Some(figure) = learning.playable() {
            return playable::sentence(figure);
        }
        if let Some(offer) = learning.offer() {
            return part(TaskCard { view: TaskView::Offer(offer), on: on.clone() });
        }
        let view = match (learning.challenge(), &self.question) {
            (Some(challenge), _) => TaskView::Challenge(challenge.clone()),
            // Only a demonstration waits for its cluster.
            (_, Some(question))
                if !question.view.posed.is_demonstration || !learning.is_fast_forwarding() =>
            {
                TaskView::Question(question.view.clone())
            }
            _ if learning.player.is_none() && learning.shown_step().is_none() => return Html::default(),
            _ => TaskView::Lesson(learning.shown_step().cloned()),
        };
        part(TaskCard { view, on: on.clone() })
    }
}

#[derive(PartialEq)]
struct TaskCard {
    view: TaskView,
    on: Callback<Msg>,
}

#[derive(PartialEq)]
enum TaskView {
    /// A lesson's step. `None` renders an empty live region, which has to exist before the first text for
    /// screen readers to announce it.
    Lesson(Option<StepView>),
    Challenge(ChallengeView),
    Question(QuestionView),
    Offer(Offer),
}

impl Part for TaskCard {
    fn view(&self) -> Html {
        let on = &self.on;
        let (name, live, card) = match &self.view {
            TaskView::Lesson(step) => {
                (scripts::LESSON, true, step.as_ref().map(|step| lesson_card::card(step, on)))
            }
            TaskView::Offer(offer) => (scripts::LESSON, true, Some(offer_card::card(*offer, on))),
            TaskView::Challenge(view) => (challenges::TITLE, true, Some(challenge_card::card(view, on))),
            // No live region is needed, because the focus moves to the new content.
            TaskView::Question(view) => {
                (practice_ui::TITLE, false, QuestionCode::loaded().map(|code| (code.card)(view, on)))
            }
        };
        card::region(name, live, card, on)
    }
}
