//! The card of a disk: its keys and lines, and its faults.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{Button, action_row, close_button};
use crate::page::common::widgets::memoized_component::{Part, on_click, part};
use raftglass_raft::ServerId;
use raftglass_text::stage::actions::{CRASH, LOSE_ENTRY, RESTART, WIPE};
use raftglass_text::stage::disk as text;
use raftglass_view::common::views::term_colour;
use raftglass_view::stage::actions::{Group, Offer};
use raftglass_view::stage::disk_contents::{DiskContents, DiskKey, Meaning, is_bookkeeping};
use yew::{Callback, Html, html};

pub fn view(disk: &DiskContents, storage: Option<&str>, actions: &[Offer], on: &Callback<Msg>) -> Html {
    let allows_edits = actions.iter().any(|offer| offer.text == WIPE && !offer.is_forbidden());
    // A stopped server's disk can be edited. The other faults affect the writes of a running one.
    let (first, faults): (Vec<Offer>, Vec<Offer>) = actions.iter().cloned().partition(|offer| {
        offer.group == Group::DiskRepair
            || [CRASH, RESTART].contains(&offer.text)
            || offer.group == Group::DiskFault && [LOSE_ENTRY, WIPE].contains(&offer.text) != disk.is_running
    });
    let can_damage = allows_edits && !disk.is_running;
    html! {
        <>
            <header>
                <h2>{ text::title(disk.server) }</h2>
                <p class="hint disk-location">{ text::location(storage) }</p>
                { close_button(on, Msg::Select(Selection::Nothing)) }
            </header>
            { action_row(&first, &[Group::Main, Group::DiskFault, Group::DiskRepair], on) }
            if let Some(refusal) = &disk.refusal {
                <p class="stopped-because">{ refusal }</p>
            }
            <div class="disk-keys">
                { for disk.keys.iter().map(|key| part(Lines { server: disk.server, key: key.clone(), can_damage, on: on.clone() })) }
            </div>
            if disk.omitted > 0 {
                <p class="hint">{ text::other_keys(disk.omitted) }</p>
            } else if disk.keys.is_empty() {
                <p class="hint">{ text::NO_KEYS }</p>
            }
            if !disk.is_running {
                { action_row(&faults, &[Group::DiskFault], on) }
            } else if allows_edits {
                <p class="hint">{ text::CRASH_FIRST }</p>
            }
        </>
    }
}

#[derive(PartialEq)]
struct Lines {
    server: ServerId,
    key: DiskKey,
    can_damage: bool,
    on: Callback<Msg>,
}

impl Part for Lines {
    fn view(&self) -> Html {
        let Lines { server, key, can_damage, on } = self;
        let line = |(number, (line, meaning)): (usize, &(String, Option<Meaning>))| {
            let (class, entry, label) = match meaning {
                None if is_bookkeeping(line) => ("bookkeeping".to_owned(), None, Html::default()),
                None => (String::new(), None, Html::default()),
                Some(Meaning::Term) => ("of-term".to_owned(), None, text::TERM.into()),
                Some(Meaning::Vote) => ("of-vote".to_owned(), None, text::VOTE.into()),
                Some(Meaning::Entry { index, term, command }) => (
                    format!("of-entry term-{}", term_colour(*term)),
                    Some((*server, *index)),
                    Button::new(command.clone(), Msg::Select(Selection::Entry(*server, *index))).view(on),
                ),
            };
            let damage =
                (*can_damage && meaning.is_some()).then(|| Button::of_action(&key.damage(*server, number)));
            html! {
                <li {class} onmouseover={on_click(on, Msg::Hover(entry))} onmouseout={on_click(on, Msg::Hover(None))}>
                    <span>{ label }</span><code>{ line }</code>
                    { damage.map(|button| Button { class: "quiet", ..button }.view(on)) }
                </li>
            }
        };
        html! {
            <>
                if key.lines.iter().any(|(line, _)| is_bookkeeping(line)) {
                    <details><summary title={text::SHOW_ALL_LINES}>{ &key.name }</summary></details>
                } else {
                    <p>{ &key.name }</p>
                }
                <ol>{ for key.lines.iter().enumerate().map(line) }</ol>
            </>
        }
    }
}
