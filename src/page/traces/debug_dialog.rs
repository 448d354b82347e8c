//! The dialog for debugging a user's own Raft: an example, the commands that record a trace, and a file picker.

use crate::page::common::dom::{single_file, url};
use crate::page::common::message::Msg;
use crate::page::common::message::imports::ImportMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::copy_field::CopyField;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::file_picker::file_picker;
use raftglass_text::embedding as code;
use raftglass_text::share::web_page::NO_HOOK;
use raftglass_text::traces::debug_dialog as text;
use yew::{Callback, Html, html};

pub fn view(on: &Callback<Msg>) -> Html {
    html! {
        <section class="debugging" aria-labelledby="dialog-title">
            { dialog_header(text::DEBUG, on) }
            <p>{ text::DEBUG_ABOUT }</p>
            <p class="hint">{ text::OTHER_LANGUAGES }</p>
            <div class="share-file">
                { Button::new(text::OPEN_EXAMPLE, ImportMsg::OpenExample.into()).primary().view(on) }
                { file_picker(text::OPEN_TRACE, on) }
            </div>
            <h3>{ text::RECORD }</h3>
            if single_file::is_active() {
                <p class="hint">{ NO_HOOK }</p>
            } else {
                <p class="hint">{ text::RECORD_ABOUT }</p>
                <CopyField label={text::RECORD} text={commands()} rows=7 copy={code::COPY} copied={code::COPIED} />
                <p class="hint">{ text::THEN_OPEN }</p>
            }
        </section>
    }
}

/// Returns the shell commands that record a trace of the MIT 6.5840 Raft lab. They download the recording
/// hook, whose files are served beside the page.
fn commands() -> String {
    let page = url::page_url();
    let folder = page.rfind('/').map_or("", |end| &page[..=end]);
    format!(
        "curl -fO \"{folder}hook/raftglass{{.sh,.go,_failures.go,_hang.go,_lists.go,_service.go,_state.go}}\"\n\
     sh raftglass.sh 6.5840/src\n\
     (cd 6.5840/src && RAFTGLASS=/tmp/trace make RUN=\"-run 3B\" raft1)"
    )
}
