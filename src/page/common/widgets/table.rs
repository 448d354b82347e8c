//! Tables whose rows have a header cell.

use raftglass_text::Label;
use yew::{AttrValue, Html, html};

pub struct Row {
    pub class: &'static str,
    pub name: AttrValue,
    pub cells: Vec<AttrValue>,
}

impl Row {
    pub fn new(name: impl Into<AttrValue>, cell: impl Into<AttrValue>) -> Row {
        Row { class: "", name: name.into(), cells: vec![cell.into()] }
    }
}

/// Renders a table. `caption` is for screen readers only. An empty `head` omits the header row, and `None` is
/// a column without a heading.
pub fn table(class: &'static str, caption: Label, head: &[Option<Label>], rows: Vec<Row>) -> Html {
    html! {
        <table {class}>
            <caption class="unseen">{ caption }</caption>
            if !head.is_empty() {
                <thead><tr>{ for head.iter().map(column) }</tr></thead>
            }
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}

fn column(head: &Option<Label>) -> Html {
    match *head {
        None => html! { <td></td> },
        Some(head) => html! { <th scope="col">{ head }</th> },
    }
}

fn row(row: Row) -> Html {
    html! {
        <tr class={row.class}>
            <th scope="row">{ row.name }</th>
            { for row.cells.into_iter().map(|cell| html! { <td>{ cell }</td> }) }
        </tr>
    }
}
