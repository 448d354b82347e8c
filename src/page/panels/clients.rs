//! The clients panel: the key-value stores side by side, clients' commands, and requests.

mod command_row;

use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::server_button;
use crate::page::common::widgets::memoized_component::{Part, keyed_part, part};
use crate::page::panels::panel::{PanelContext, PanelState};
use raftglass_raft::ServerId;
use raftglass_sim::World;
use raftglass_text::panels::clients as text;
use raftglass_text::{self, Label};
use raftglass_view::panels::clients::{ClientRequest, Clients, Column, KeyRow};
use std::rc::Rc;
use yew::{Callback, Html, classes, html};

#[derive(Default)]
pub struct ClientsPanel {
    clients: Rc<Clients>,
}

impl PanelState for ClientsPanel {
    fn new(_: &World) -> ClientsPanel {
        ClientsPanel::default()
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        if visible {
            self.clients = Rc::new(Clients::of(context.run.session.world()));
        }
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        part(ClientsView { clients: self.clients.clone(), on: on.clone() })
    }
}

#[derive(PartialEq)]
struct ClientsView {
    clients: Rc<Clients>,
    on: Callback<Msg>,
}

impl Part for ClientsView {
    fn view(&self) -> Html {
        let ClientsView { clients, on } = self;
        let row = |request: &Rc<ClientRequest>| {
            keyed_part(request.number, RequestRow { request: request.clone(), on: on.clone() })
        };
        html! {
            <div class="clients">
                <section class="panel">
                    <h2>{ text::STATE_MACHINES }</h2>
                    { key_value_table(clients, on) }
                    <p class={if clients.verdict.1 { "history-verdict incorrect" } else { "history-verdict hint" }}>{ &clients.verdict.0 }</p>
                </section>
                if !clients.paths.is_empty() {
                    { commands_section(clients, on) }
                }
                if !clients.requests.is_empty() || clients.paths.is_empty() {
                    <section class="panel">
                        <h2>{ text::REQUESTS }</h2>
                        if clients.requests.is_empty() {
                            <p class="hint">{ text::NO_REQUESTS }</p>
                        } else {
                            <ol class="requests">{ for clients.requests.iter().map(row) }</ol>
                        }
                    </section>
                }
            </div>
        }
    }
}

/// Renders the key-value stores of all servers side by side, one row per key.
fn key_value_table(clients: &Clients, on: &Callback<Msg>) -> Html {
    if clients.pairs.is_empty() {
        return html! { <p class="hint">{ text::NO_PAIRS }</p> };
    }
    let name = |column: &Column| html! { <th scope="col">{ server_button(column.id, on) }</th> };
    let applied = |column: &Column| {
        let applied =
            column.applied.map_or_else(|| raftglass_text::STOPPED.to_string(), |index| index.to_string());
        html! { <td>{ applied }</td> }
    };
    let differs_label = if clients.all_applied_equally() { text::DIFFERS_FOR_GOOD } else { text::DIFFERS };
    html! {
        <div class="services" tabindex="0" role="group" aria-label={text::STATE_MACHINES}>
            <table>
                <thead><tr><th scope="col">{ text::KEY }</th>{ for clients.columns.iter().map(name) }</tr></thead>
                <tbody>{ for clients.pairs.iter().map(|pair| key_row(pair, differs_label)) }</tbody>
                <tfoot><tr><th scope="row">{ text::APPLIED }</th>{ for clients.columns.iter().map(applied) }</tr></tfoot>
            </table>
            if clients.pairs.iter().any(|pair| pair.differs) {
                <p class="hint">{ differs_label }</p>
            }
            if clients.more_pairs > 0 {
                <p class="hint">{ raftglass_text::more_pairs(clients.more_pairs) }</p>
            }
        </div>
    }
}

fn key_row(pair: &KeyRow, differs_label: Label) -> Html {
    // A long value is truncated here; its server's inspector shows all of it.
    let value = |value: &Option<String>| html! { <td title={value.clone()}>{ value.clone().unwrap_or_else(|| "—".to_string()) }</td> };
    html! {
        <tr class={classes!(pair.differs.then_some("differs"))} title={pair.differs.then(|| differs_label.as_str())}>
            <th scope="row">
                { &pair.key }
                if pair.differs {
                    <span class="unseen">{" "}{ differs_label }</span>
                }
            </th>
            { for pair.values.iter().map(value) }
        </tr>
    }
}

#[derive(PartialEq)]
struct RequestRow {
    request: Rc<ClientRequest>,
    on: Callback<Msg>,
}

impl Part for RequestRow {
    fn view(&self) -> Html {
        let RequestRow { request, on } = self;
        html! {
            <li class={command_row::state_class(request.state)}>
                <time>{ raftglass_text::seconds(request.at) }</time>
                <span>{ &request.sentence }</span>
                { command_row::entry_badge(request.entry, on) }
            </li>
        }
    }
}

/// Renders the clients' commands, their messages in flight, and each server's duplicate table (every client's
/// latest serial number and reply).
fn commands_section(clients: &Clients, on: &Callback<Msg>) -> Html {
    let line = |line: &String| html! { <li>{ line }</li> };
    let table = |(server, rows): &(ServerId, Vec<(raftglass_node::kv::RequestTag, String)>)| {
        let rows = rows.iter().map(|(tag, answer)| format!("{tag} {answer}"));
        html! { <tr><th scope="row">{ server.to_string() }</th><td>{ rows.collect::<Vec<_>>().join(", ") }</td></tr> }
    };
    html! {
        <section class="panel">
            <h2>{ text::CALLERS }</h2>
            <p class="hint">{ text::SIGNS }</p>
            <ol class="commands">{ for clients.paths.iter().map(|path| command_row::row(path, on)) }</ol>
            if !clients.messages.is_empty() {
                <h3>{ text::ON_THE_WAY }</h3>
                <ul class="lines">{ for clients.messages.iter().map(line) }</ul>
            }
            <h3>{ text::DUPLICATES }</h3>
            <p class="hint">{ text::DUPLICATES_WHY }</p>
            <table class="duplicates"><tbody>{ for clients.duplicates.iter().map(table) }</tbody></table>
        </section>
    }
}
