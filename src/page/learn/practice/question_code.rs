//! The entry points of the exam questions. Their code is in the chunk `panels`, so that lessons do not wait for it.

use super::question::{QuestionTask, QuestionView};
use super::question_generation::{generation, question_script};
use crate::page::common::chunks::fetched_with;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::{Msg, ScriptProblem};
use crate::page::common::run_state::RunState;
use crate::page::learn::card::Card;
use crate::page::learn::card_focus::CardFocus;
use crate::page::learn::script_loading::Problems;
use raftglass_embed::Speed;
use raftglass_practice::{Question, QuestionFilter};
use raftglass_text::LATER_NOT_FETCHED;
use raftglass_view::learn::script_start::{PosedQuestion, ScriptStart};
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use yew::Callback;

type Generating = Pin<Box<dyn Future<Output = Question>>>;

#[derive(Clone, Copy)]
pub struct QuestionCode {
    pub generate: fn(QuestionFilter) -> Generating,
    pub script: fn(PosedQuestion, Speed) -> ScriptStart,
    pub start: fn(Rc<PosedQuestion>, &mut CardFocus) -> QuestionTask,
    pub handle_message: fn(&mut QuestionTask, &RunState, &mut CardFocus, &TaskMsg),
    pub card: fn(&QuestionView, &Callback<Msg>) -> Card,
}

fetched_with!(panels, fetch_questions() -> QuestionCode {
    QuestionCode {
        generate: |filter| Box::pin(generation(filter, None).finish()),
        script: question_script,
        start: QuestionTask::new,
        handle_message: QuestionTask::handle_message,
        card: QuestionView::card,
    }
});

thread_local! {
    static LOADED: Cell<Option<QuestionCode>> = const { Cell::new(None) };
}

impl QuestionCode {
    /// Returns the code if it is loaded, as it is once a question exists.
    pub fn loaded() -> Option<QuestionCode> {
        LOADED.get()
    }

    pub async fn load() -> Result<QuestionCode, Problems> {
        let not_fetched = |_| vec![ScriptProblem { position: None, message: LATER_NOT_FETCHED.to_string() }];
        fetch_questions().await.map_err(not_fetched).inspect(|code| LOADED.set(Some(*code)))
    }
}
