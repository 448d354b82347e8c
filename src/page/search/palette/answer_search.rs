//! The palette of *Write Raft*. It needs no run: it finds lessons and short answers, and shows an answer itself.

use super::LineResult;
use super::commands::{self, PageCommand};
use super::view::PaletteView;
use crate::page::common::dom::url;
use crate::page::common::message::learn::LearnMsg;
use crate::page::common::message::{LessonsMsg, Msg, ToolMsg};
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::learn::learn_dialog::short_answer;
use crate::page::learn::{card_focus, script_loading};
use raftglass_script::script::CompletionContext;
use raftglass_sim::{Setup, World};
use raftglass_text::search::faq::{Question, SHORT_ANSWERS};
use raftglass_view::learn::course::Step;
use raftglass_view::learn::lesson_bookmark::Bookmark;
use std::rc::Rc;
use yew::{Callback, Component, Context, Html, NodeRef, Properties, html};

#[derive(PartialEq, Properties)]
pub struct Props {
    pub on: Callback<Msg>,
}

pub struct AnswerSearch {
    /// Whether lessons can be opened, which a frame with only *Write Raft* cannot do.
    has_lessons: bool,
    commands: Rc<[PageCommand]>,
    /// A placeholder, because no script lines are completed.
    around: Option<Rc<CompletionContext>>,
    answer: Option<&'static Question>,
    answer_element: NodeRef,
    on: Callback<Msg>,
}

impl Component for AnswerSearch {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<AnswerSearch>) -> AnswerSearch {
        let has_lessons = !url::options().embed && url::shows_exits();
        AnswerSearch {
            has_lessons,
            commands: commands::lessons_and_answers(has_lessons).into(),
            around: World::new(Setup::new(1, 1)).ok().map(|world| Rc::new(CompletionContext::of(&world))),
            answer: None,
            answer_element: NodeRef::default(),
            on: ctx.link().callback(|msg| msg),
        }
    }

    fn update(&mut self, ctx: &Context<AnswerSearch>, msg: Msg) -> bool {
        let on = &ctx.props().on;
        let Msg::Tool(tool) = &msg else {
            on.emit(msg);
            return false;
        };
        match **tool {
            ToolMsg::Lessons(LessonsMsg::Learn(LearnMsg::ShowAnswer(question))) => {
                self.answer = Some(question)
            }
            ToolMsg::Lessons(LessonsMsg::Learn(LearnMsg::OpenStep(Step::Lesson(lesson)))) => {
                on.emit(Msg::Dialog(None));
                on.emit(script_loading::open_lesson(Bookmark::at(lesson, 0), None).into());
            }
            _ => {}
        }
        true
    }

    fn rendered(&mut self, _: &Context<AnswerSearch>, _: bool) {
        self.answer_element.cast().as_ref().and_then(card_focus::focus);
    }

    fn view(&self, _: &Context<AnswerSearch>) -> Html {
        match (self.answer, &self.around) {
            (Some(question), _) => html! {
                <div class="pal pal-answer" tabindex="0" ref={&self.answer_element}>
                    { dialog_header(SHORT_ANSWERS, &self.on) }
                    <dl class="answers">{ short_answer(question, self.has_lessons, &self.on) }</dl>
                </div>
            },
            (None, Some(around)) => html! {
                <PaletteView around={around.clone()} commands={self.commands.clone()} result={LineResult::default()} searches_only=true on={&self.on} />
            },
            (None, None) => Html::default(),
        }
    }
}
