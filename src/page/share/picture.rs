//! The dialog that exports a time range of the run as an animated SVG, with a preview, or the displayed moment as a
//! still one.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::SvgExportMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::on_event;
use crate::page::timeline::Timeline;
use js_sys::encode_uri_component;
use raftglass_embed::Speed;
use raftglass_sim::{Micros, ReplayEnd, World};
use raftglass_text::share::picture as text;
use raftglass_view::learn::scene::Scene;
use raftglass_view::share::picture::{Clip, Picture, Refusal, picture, still, still_of_scene};
use raftglass_view::stage::board::Plan;
use raftglass_view::timeline::Kind;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, TargetCast as _, html};

#[derive(Default)]
pub struct SvgExportTool {
    /// The current options; `None` while the dialog is closed.
    options: Option<SvgExportOptions>,
}

struct SvgExportOptions {
    /// Virtual time of the playhead, in milliseconds. Nothing later is exported.
    cursor: u64,
    /// Start and end of the exported range, in milliseconds of virtual time.
    range: (u64, u64),
    /// Speed of the animation, unless the range is too long for it.
    speed: Speed,
    preview: Result<Preview, String>,
}

struct Preview {
    picture: Picture,
    data_url: AttrValue,
}

/// Selectable lengths of the animation, in seconds.
const LENGTHS_SECS: [u64; 4] = [5, 10, 20, 30];
const DEFAULT_LENGTH_SECS: u64 = 10;

impl SvgExportTool {
    /// Opens the dialog with the latest events as its range, or closes it.
    pub fn open(&mut self, run: &RunState, timeline: &Timeline, open: bool) {
        self.options = open.then(|| {
            let cursor = run.session.now().0 / 1_000;
            // Above the default speed, messages are hard to see.
            let speed = run.playback.speed.min(Speed::START);
            let end = default_end(timeline, cursor, virtual_millis(DEFAULT_LENGTH_SECS, speed));
            let range = (start_of(end, DEFAULT_LENGTH_SECS, speed), end);
            SvgExportOptions { cursor, range, speed, preview: render_preview(run, timeline, range, speed) }
        });
    }

    pub fn handle_message(&mut self, run: &RunState, timeline: &Timeline, msg: &SvgExportMsg) {
        let Some(options) = &mut self.options else { return };
        match msg {
            SvgExportMsg::Range(from, to) => {
                options.range = (*from, (*to).min(options.cursor));
                options.preview = render_preview(run, timeline, options.range, options.speed);
            }
            SvgExportMsg::Save => {
                let Ok(preview) = &options.preview else { return };
                save(run, &format!("{}ms", options.range.0), &preview.picture);
            }
            // It needs the open task: see `save_still`.
            SvgExportMsg::SaveStill => {}
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(options) = &self.options else { return Html::default() };
        html! {
            <div class="share moving">
                { dialog_header(text::MOVING, on) }
                <p class="hint">{ text::ABOUT }</p>
                <div class="share-file">{ options.fields(on) }</div>
                { match &options.preview {
                    Ok(Preview { picture, data_url }) => html! {
                        <>
                            <img src={data_url} alt={picture.title.clone()} />
                            <div class="share-file">
                                { Button { class: "main", ..Button::new(text::SAVE, SvgExportMsg::Save.into()) }.view(on) }
                                <p class="hint" role="status">{ text::size(picture.svg.len(), picture.millis) }</p>
                            </div>
                        </>
                    },
                    Err(error) => html! { <p class="failed" role="status">{ error }</p> },
                } }
                <div class="share-file">{ Button::new(text::SAVE_STILL, SvgExportMsg::SaveStill.into()).view(on) }</div>
            </div>
        }
    }
}

/// Saves the displayed moment, with the picture of the open task if there is one.
pub fn save_still(run: &RunState, scene: Option<&Scene>, plan: Option<Plan>) {
    let world = run.session.world();
    let picture = match scene {
        Some(scene) => still_of_scene(world, scene, plan),
        None => still(world, None),
    };
    save(run, &format!("{}ms-still", world.now().0 / 1_000), &picture);
}

fn save(run: &RunState, suffix: &str, picture: &Picture) {
    let name = format!("raftglass-{}-{suffix}.svg", run.session.world().setup().seed);
    download::save(
        File { name, content: Content::Text(picture.svg.clone().into(), "image/svg+xml") },
        run.on,
    );
}

impl SvgExportOptions {
    fn fields(&self, on: &Callback<Msg>) -> Html {
        let (from, to) = self.range;
        let (cursor, speed) = (self.cursor, self.speed);
        let field = |name, value: u64, is_start: bool| {
            let on_change = on_event(on, move |event: Event| {
                let typed = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
                Some(if is_start { SvgExportMsg::Range(typed, to) } else { SvgExportMsg::Range(from, typed) })
            });
            html! {
                <label>
                    { name }
                    <input type="number" min="0" max={cursor.to_string()} value={value.to_string()} onchange={on_change} />
                    { "ms" }
                </label>
            }
        };
        let on_length = on_event(on, move |event: Event| {
            let seconds = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok()?;
            Some(SvgExportMsg::Range(start_of(cursor, seconds, speed), cursor))
        });
        let is_selected = |seconds| self.range == (start_of(cursor, seconds, speed), cursor);
        html! {
            <>
                <select aria-label={text::PART} onchange={on_length}>
                    <option value="" disabled=true selected={!LENGTHS_SECS.into_iter().any(is_selected)}>{ text::PART }</option>
                    { for LENGTHS_SECS.iter().map(|seconds| html! {
                        <option value={seconds.to_string()} selected={is_selected(*seconds)}>{ text::last(virtual_millis(*seconds, speed)) }</option>
                    }) }
                </select>
                { field(text::FROM, from, true) }
                { field(text::TO, to, false) }
            </>
        }
    }
}

/// Returns the end of the default range of `length`: the playhead `cursor`, or shortly after the last notable
/// event if that would otherwise be out of range. All times are in milliseconds of virtual time.
fn default_end(timeline: &Timeline, cursor: u64, length: u64) -> u64 {
    let marks = |kind| timeline.track().map_or(&[][..], |track| track.marks(kind));
    let moments = Kind::ALL.into_iter().flat_map(marks).map(|mark| mark.place.at.0 / 1_000);
    match moments.filter(|moment| *moment <= cursor).max() {
        Some(last_mark) if last_mark + length < cursor => last_mark + length / 4,
        _ => cursor,
    }
}

/// Returns the start, in milliseconds of virtual time, of an animation that lasts `seconds` and ends at
/// `end`.
fn start_of(end: u64, seconds: u64, speed: Speed) -> u64 {
    end.saturating_sub(virtual_millis(seconds, speed))
}

/// Returns the milliseconds of virtual time that an animation of `seconds` covers.
fn virtual_millis(seconds: u64, speed: Speed) -> u64 {
    seconds * u64::from(speed.millionths()) / 1_000
}

/// Replays a range given in milliseconds of virtual time, and renders it as an animated SVG. Returns an error
/// message if that fails.
fn render_preview(
    run: &RunState,
    timeline: &Timeline,
    (from, to): (u64, u64),
    speed: Speed,
) -> Result<Preview, String> {
    let (from, to) = (Micros::from_millis(from), Micros::from_millis(to));
    let clip = Clip { from, to, speed, title: None }.fitted();
    let session = &*run.session;
    let travel = timeline.past_access().travel();
    let replayed = travel.and_then(|travel| {
        Some((
            travel.world_at(travel.viewed(), ReplayEnd::Time(from))?,
            travel.record(session, travel.viewed())?.clone(),
        ))
    });
    let (start, record) = match replayed {
        Some(replayed) => replayed,
        None => {
            let world = session.world();
            let start = World::new(world.setup().clone()).map_err(|error| error.to_string())?;
            (start, world.record().clone())
        }
    };
    let picture = picture(start, &record, &clip).map_err(|refusal| match refusal {
        // The refusal's own message suggests a higher speed, which only the CLI has.
        Refusal::TooLong(_) => text::part_too_long(Clip::max_length()),
        _ => refusal.message(),
    })?;
    let data_url = format!("data:image/svg+xml,{}", String::from(encode_uri_component(&picture.svg)));
    Ok(Preview { picture, data_url: data_url.into() })
}
