//! The dialog that exports a time range of the run as an animated SVG, with a preview.

use crate::page::context::RunState;
use crate::page::dom::file::{Content, File};
use crate::page::message::Msg;
use crate::page::message::tools::PictureMsg;
use crate::page::timeline::Timeline;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::dialog_header;
use crate::page::widgets::download;
use crate::page::widgets::part::on_event;
use js_sys::encode_uri_component;
use raftglass_embed::Speed;
use raftglass_sim::{Micros, ReplayEnd, World};
use raftglass_text::picture as words;
use raftglass_view::picture::{Clip, Picture, picture};
use raftglass_view::timeline::Kind;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, TargetCast as _, html};

#[derive(Default)]
pub struct PictureTool {
    /// `None` while the dialog is closed.
    chosen: Option<PictureOptions>,
}

struct PictureOptions {
    /// The moment that the timeline shows, in milliseconds: nothing later is drawn.
    cursor: u64,
    /// Start and end, in milliseconds of the run.
    range: (u64, u64),
    speed: Speed,
    preview: Result<Preview, String>,
}

struct Preview {
    picture: Picture,
    data_url: AttrValue,
}

/// The lengths of the picture to choose from, in seconds.
const LENGTHS: [u64; 4] = [5, 10, 20, 30];
const DEFAULT_LENGTH: u64 = 10;

impl PictureTool {
    /// Opens the dialog with the latest events as its range, or closes it.
    pub fn open(&mut self, run: &RunState, timeline: &Timeline, open: bool) {
        self.chosen = open.then(|| {
            let cursor = run.session.now().0 / 1_000;
            // Faster than usual, messages are hardly seen.
            let speed = run.playback.speed.min(Speed::START);
            let end = default_end(timeline, cursor, run_millis(DEFAULT_LENGTH, speed));
            let range = (start_of(end, DEFAULT_LENGTH, speed), end);
            PictureOptions { cursor, range, speed, preview: draw(run, timeline, range, speed) }
        });
    }

    pub fn react(&mut self, run: &RunState, timeline: &Timeline, msg: &PictureMsg) {
        let Some(chosen) = &mut self.chosen else { return };
        match msg {
            PictureMsg::Range(from, to) => {
                chosen.range = (*from, (*to).min(chosen.cursor));
                chosen.preview = draw(run, timeline, chosen.range, chosen.speed);
            }
            PictureMsg::Save => {
                let Ok(preview) = &chosen.preview else { return };
                let name = format!("raftglass-{}-{}ms.svg", run.session.world().setup().seed, chosen.range.0);
                let content = Content::Text(preview.picture.svg.clone().into(), "image/svg+xml");
                download::save(File { name, content }, run.on);
            }
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(chosen) = &self.chosen else { return Html::default() };
        html! {
            <div class="share moving">
                { dialog_header(words::MOVING, on) }
                <p class="hint">{ words::ABOUT }</p>
                <div class="share-file">{ chosen.fields(on) }</div>
                { match &chosen.preview {
                    Ok(Preview { picture, data_url }) => html! {
                        <>
                            <img src={data_url} alt={picture.title.clone()} />
                            <div class="share-file">
                                { Button { class: "main", ..Button::new(words::SAVE, PictureMsg::Save.into()) }.view(on) }
                                <p class="hint" role="status">{ words::size(picture.svg.len(), picture.millis) }</p>
                            </div>
                        </>
                    },
                    Err(why) => html! { <p class="failed" role="status">{ why }</p> },
                } }
            </div>
        }
    }
}

impl PictureOptions {
    fn fields(&self, on: &Callback<Msg>) -> Html {
        let (from, to) = self.range;
        let (cursor, speed) = (self.cursor, self.speed);
        let field = |name, value: u64, is_start: bool| {
            let changed = on_event(on, move |event: Event| {
                let typed = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
                Some(if is_start { PictureMsg::Range(typed, to) } else { PictureMsg::Range(from, typed) })
            });
            html! {
                <label>
                    { name }
                    <input type="number" min="0" max={cursor.to_string()} value={value.to_string()} onchange={changed} />
                    { "ms" }
                </label>
            }
        };
        let last = on_event(on, move |event: Event| {
            let seconds = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok()?;
            Some(PictureMsg::Range(start_of(cursor, seconds, speed), cursor))
        });
        let chosen = |seconds| self.range == (start_of(cursor, seconds, speed), cursor);
        html! {
            <>
                <select aria-label={words::PART} onchange={last}>
                    <option value="" disabled=true selected={!LENGTHS.into_iter().any(chosen)}>{ words::PART }</option>
                    { for LENGTHS.iter().map(|seconds| html! {
                        <option value={seconds.to_string()} selected={chosen(*seconds)}>{ words::last(run_millis(*seconds, speed)) }</option>
                    }) }
                </select>
                { field(words::FROM, from, true) }
                { field(words::TO, to, false) }
            </>
        }
    }
}

/// The default range ends at the cursor, or soon after the last mark on the timeline if that would be out of
/// range otherwise.
fn default_end(timeline: &Timeline, cursor: u64, length: u64) -> u64 {
    let marks = |kind| timeline.track().map_or(&[][..], |track| track.marks(kind));
    let moments = Kind::ALL.into_iter().flat_map(marks).map(|mark| mark.place.at.0 / 1_000);
    match moments.filter(|moment| *moment <= cursor).max() {
        Some(last) if last + length < cursor => last + length / 4,
        _ => cursor,
    }
}

/// The start of a picture of `seconds` that ends at `end`, in milliseconds of the run.
fn start_of(end: u64, seconds: u64, speed: Speed) -> u64 {
    end.saturating_sub(run_millis(seconds, speed))
}

/// How many milliseconds of the run a picture of `seconds` shows.
fn run_millis(seconds: u64, speed: Speed) -> u64 {
    seconds * u64::from(speed.millionths()) / 1_000
}

fn draw(
    run: &RunState,
    timeline: &Timeline,
    (from, to): (u64, u64),
    speed: Speed,
) -> Result<Preview, String> {
    let (from, to) = (Micros::from_millis(from), Micros::from_millis(to));
    let cut = Clip { from, to, speed, title: None };
    let session = &*run.session;
    let way = timeline.past_access().open();
    let replayed = way.and_then(|way| {
        Some((way.world_at(way.viewed(), ReplayEnd::Time(from))?, way.record(session, way.viewed())?.clone()))
    });
    let (begin, record) = match replayed {
        Some(replayed) => replayed,
        None => {
            let world = session.world();
            let begin = World::new(world.setup().clone()).map_err(|error| error.to_string())?;
            (begin, world.record().clone())
        }
    };
    let picture = picture(begin, &record, &cut).map_err(|refusal| refusal.message())?;
    let data_url = format!("data:image/svg+xml,{}", String::from(encode_uri_component(&picture.svg)));
    Ok(Preview { picture, data_url: data_url.into() })
}
