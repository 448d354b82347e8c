//! The part of the *New run* dialog that starts a run.

use crate::page::common::message::Msg;
use crate::page::common::message::open_request::{OpenRequest, RunSource};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::{Part, on_enter};
use raftglass_embed::{MAX_SEED, MAX_SERVERS};
use raftglass_sim::Setup;
use raftglass_text as text;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Html, InputEvent, MouseEvent, NodeRef, TargetCast as _, html};

/// The form that starts a new run. It renders again only when these values change,
/// since rendering resets its fields.
#[derive(PartialEq)]
pub struct NewRunForm {
    /// The number of servers that the dialog suggests for a new run.
    pub servers: u8,
    /// The seed that the dialog suggests for a new run.
    pub seed: u64,
    /// The `select` for the number of servers, and the `input` for the seed.
    pub fields: (NodeRef, NodeRef),
    pub on: Callback<Msg>,
}

impl Part for NewRunForm {
    fn view(&self) -> Html {
        let NewRunForm { servers, seed, fields: (servers_field, seed_field), on } = self;
        let [pre_vote, check_quorum, local_reads] = <[NodeRef; 3]>::default();
        let on_start = start_callback(
            [servers_field, seed_field, &pre_vote, &check_quorum, &local_reads].map(NodeRef::clone),
            on,
        );
        html! {
            <div class="new-run">
                <h2 id="dialog-title">{ text::NEW_RUN }</h2>
                <p>{ text::NEW_RUN_ABOUT }</p>
                <label class="field">
                    <span>{ text::SERVERS }</span>
                    <select ref={servers_field}>
                        { for (1..=MAX_SERVERS).map(|number| html! {
                            <option value={number.to_string()} selected={number == *servers}>{ number.to_string() }</option>
                        }) }
                    </select>
                </label>
                <label class="field">
                    <span>{ text::SEED }</span>
                    <input ref={seed_field} type="text" inputmode="numeric" pattern="[0-9]{1,16}" required=true
                        value={seed.to_string()} title={text::fits_seed(MAX_SEED)} onkeydown={on_enter(&on_start)}
                        oninput={Callback::from(validate_seed)} />
                </label>
                <div>
                    <label class="check"><input ref={pre_vote} type="checkbox" />{ text::PRE_VOTE }</label>
                    <label class="check"><input ref={check_quorum} type="checkbox" />{ text::CHECK_QUORUM }</label>
                    <label class="check"><input ref={local_reads} type="checkbox" />{ text::LOCAL_READS }</label>
                </div>
                <footer>
                    { Button::new(text::CANCEL, Msg::Dialog(None)).view(on) }
                    <button type="button" class="main" onclick={on_start.reform(|_: MouseEvent| ())}>{ text::BEGIN }</button>
                </footer>
            </div>
        }
    }
}

/// Marks a seed above the maximum as invalid. The field's pattern limits only the number of digits.
fn validate_seed(event: InputEvent) {
    let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
    let is_too_large = field.value().parse().is_ok_and(|seed: u64| seed > MAX_SEED);
    field.set_custom_validity(&if is_too_large { text::fits_seed(MAX_SEED) } else { String::new() });
}

/// Returns the callback that validates the fields and starts a new run.
fn start_callback(
    [servers_field, seed_field, pre_vote, check_quorum, local_reads]: [NodeRef; 5],
    on: &Callback<Msg>,
) -> Callback<()> {
    let on = on.clone();
    let is_checked = |field: &NodeRef| field.cast::<HtmlInputElement>().is_some_and(|input| input.checked());
    Callback::from(move |()| {
        let servers = servers_field.cast::<HtmlSelectElement>().and_then(|list| list.value().parse().ok());
        let seed_field = seed_field.cast::<HtmlInputElement>().filter(HtmlInputElement::report_validity);
        let seed = seed_field.and_then(|field| field.value().parse().ok());
        if let (Some(servers), Some(seed)) = (servers, seed.filter(|seed| *seed <= MAX_SEED)) {
            let mut setup = Setup::new(seed, servers);
            setup.options.pre_vote = is_checked(&pre_vote);
            setup.options.check_quorum = is_checked(&check_quorum);
            setup.clients.local_reads = is_checked(&local_reads);
            on.emit(OpenRequest::new(RunSource::New(Rc::new(setup))).into());
        }
    })
}
