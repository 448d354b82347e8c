//! Renders the reference beside the editor: Figure 2, and the lab's protocol.

use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::Part;
use raftglass_text::write_raft::reference::{FIGURE_2, PROTOCOL, Section};
use yew::{Html, html};

#[derive(PartialEq)]
pub enum Reference {
    Figure2,
    Protocol,
}

impl Part for Reference {
    fn view(&self) -> Html {
        match self {
            Reference::Figure2 => view(&FIGURE_2),
            Reference::Protocol => view(&PROTOCOL),
        }
    }
}

fn view(sections: &[Section]) -> Html {
    let section = |Section { title, paper, intro, fields, steps }: &Section| {
        html! {
            <>
                <h2>{ *title }{ " " }{ citation(paper) }</h2>
                if let Some(intro) = intro {
                    <p>{ with_code(intro) }</p>
                }
                if !fields.is_empty() {
                    <dl>{ for fields.iter().map(|(name, meaning)| html! { <><dt>{ *name }</dt><dd>{ with_code(meaning) }</dd></> }) }</dl>
                }
                if !steps.is_empty() {
                    <ol>{ for steps.iter().map(|step| html! { <li>{ with_code(step) }</li> }) }</ol>
                }
            </>
        }
    };
    html! { <div class="reference">{ for sections.iter().map(section) }</div> }
}

/// Renders a sentence in which backticks enclose code.
fn with_code(sentence: &str) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index % 2 == 0 {
            part.into()
        } else {
            html! { <code>{ part }</code> }
        }
    };
    sentence.split('`').enumerate().map(part).collect()
}
