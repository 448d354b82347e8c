//! The quiz about a trace, which the page presents like exam questions.

use crate::page::common::browser;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::{TraceMode, TraceMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::learn::next_trace_question;
use raftglass_embed::Speed;
use raftglass_practice::{QuestionKind, Seed, Series, Traced};
use raftglass_text::learn::exams;
use raftglass_text::{Numbering, traces as text};
use raftglass_trace::Trace;
use raftglass_view::learn::script_start::TracedQuestion;
use raftglass_view::traces::{first_renamed, members, names_on_page};
use std::rc::Rc;
use yew::{Callback, Html, MouseEvent, html};

const QUESTION_COUNT: usize = 5;

/// Renders the button that starts a quiz, and the one that returns to a started quiz.
pub fn buttons(trace: &Rc<Trace>, started: bool, on: &Callback<Msg>) -> Html {
    let back = started.then(|| {
        Button::new(text::BACK_TO_QUESTIONS, TraceMsg::SetMode(TraceMode::Quiz).into()).primary().view(on)
    });
    let (trace, on) = (trace.clone(), on.clone());
    let on_start = move |_: MouseEvent| {
        let seed = browser::random::seed().map(Seed::newest);
        match next_trace_question(
            random_questions(&trace, seed.unwrap_or_default()),
            Series::default(),
            None,
            Speed::START,
        ) {
            Some(request) => {
                on.emit(request.into());
                on.emit(TraceMsg::SetMode(TraceMode::Quiz).into());
            }
            None => on.emit(Msg::Notice(exams::NO_MOMENT.into())),
        }
    };
    html! {
        <>
            <button type="button" title={text::ASK_ABOUT_EXPLAINED} onclick={on_start}>{ text::ASK_ABOUT }</button>
            { for back }
        </>
    }
}

/// Picks random questions about a trace, using the server names of the page's own cluster.
fn random_questions(trace: &Trace, seed: Seed) -> Rc<[TracedQuestion]> {
    let questions = Traced::draw(trace, seed, QUESTION_COUNT, |test| members(trace, test));
    let posed = questions.into_iter().filter_map(|Traced { question, test, event, .. }| {
        let traced_test = trace.tests.get(test)?;
        let line =
            exams::at_line(&names_on_page(trace, traced_test), traced_test, traced_test.events.get(event)?);
        let logs = (question.name.kind != QuestionKind::Message).then(|| exams::JUST_BEFORE.to_string());
        let name_hint = first_renamed(trace, traced_test).map(|(server, name)| text::called(server, &name));
        let context = [Some(line), name_hint, Numbering::of(trace).note(), logs]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" ");
        Some(TracedQuestion { question, context, event_index: (test, event) })
    });
    posed.collect()
}

/// Renders the bar above the page during the quiz.
pub fn bar(file: &str, on: &Callback<Msg>) -> Html {
    html! {
        <aside class="trace-beside asks" aria-labelledby="trace-title">
            <header>
                <h2 id="trace-title">{ file.to_owned() }</h2>
                { Button::new(text::BACK_TO_TRACE, TraceMsg::SetMode(TraceMode::Dialog).into()).view(on) }
            </header>
        </aside>
    }
}
