//! The dialog that exports a time range of the run as an animated SVG, with a preview, or the displayed moment as a
//! still one.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::job::{Job, Progress};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::SvgExportMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::{Part, on_event, part};
use crate::page::timeline::{Timeline, emit_deferred};
use js_sys::encode_uri_component;
use raftglass_embed::Speed;
use raftglass_sim::{Micros, Record, ReplayEnd, World};
use raftglass_text::share::picture as text;
use raftglass_view::learn::scene::Scene;
use raftglass_view::share::picture::{Clip, Picture, Refusal, picture_in_pieces, still, still_of_scene};
use raftglass_view::stage::board::Plan;
use raftglass_view::timeline::TimelineKind;
use std::mem;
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
    /// The latest finished preview. It stays while the next one is drawn, so that the dialog keeps its size.
    preview: Option<Result<Preview, String>>,
    /// The drawing of `range`, while it is unfinished.
    job: Option<Job<Result<Preview, String>>>,
    /// Whether *Save* was pressed during that drawing.
    saves_when_drawn: bool,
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
            let mut options =
                SvgExportOptions { cursor, range, speed, preview: None, job: None, saves_when_drawn: false };
            options.draw(range, run, timeline);
            options
        });
    }

    pub fn handle_message(&mut self, run: &RunState, timeline: &Timeline, msg: &SvgExportMsg) {
        let Some(options) = &mut self.options else { return };
        match msg {
            SvgExportMsg::Range(from, to) => options.draw((*from, *to), run, timeline),
            SvgExportMsg::From(from) => options.draw((*from, options.range.1), run, timeline),
            SvgExportMsg::To(to) => options.draw((options.range.0, *to), run, timeline),
            SvgExportMsg::Continue => options.run_slice(run.on),
            SvgExportMsg::Save => options.saves_when_drawn = true,
            // It needs the open task: see `save_still`.
            SvgExportMsg::SaveStill => {}
        }
        if options.job.is_none()
            && mem::take(&mut options.saves_when_drawn)
            && let Some(Ok(preview)) = &options.preview
        {
            save(run, &format!("{}ms", options.range.0), &preview.picture);
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(options) = &self.options else { return Html::default() };
        // The button stays during a drawing, which a click on it starts by taking the focus from a field.
        let save_row = |status: Html| {
            html! {
                <div class="share-file">
                    { Button { class: "main", ..Button::new(text::SAVE, SvgExportMsg::Save.into()) }.view(on) }
                    { status }
                </div>
            }
        };
        html! {
            <div class="share moving">
                { dialog_header(text::MOVING, on) }
                <p class="hint">{ text::ABOUT }</p>
                <div class="share-file">{ options.fields(on) }</div>
                if let Some(Ok(Preview { picture, data_url })) = &options.preview {
                    <img src={data_url} alt={picture.title.clone()} />
                }
                { match (&options.job, &options.preview) {
                    (Some(job), _) => save_row(job.view(text::DRAWING)),
                    (None, Some(Ok(Preview { picture, .. }))) => save_row(html! {
                        <p class="hint" role="status">{ text::size(picture.svg.len(), picture.millis) }</p>
                    }),
                    (None, Some(Err(error))) => html! { <p class="failed" role="status">{ error }</p> },
                    (None, None) => Html::default(),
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
    /// Begins to draw a range, in place of any unfinished drawing.
    fn draw(&mut self, range: (u64, u64), run: &RunState, timeline: &Timeline) {
        self.range = range;
        let (from, to) = (Micros::from_millis(self.range.0), Micros::from_millis(self.range.1));
        let clip = Clip { from, to, speed: self.speed, title: None }.fitted();
        let replay = replay_start(run, timeline, from);
        self.job = Some(Job::new(|progress| render_preview(replay, clip, progress)));
        self.run_slice(run.on);
    }

    fn run_slice(&mut self, on: &Callback<Msg>) {
        let Some(job) = &mut self.job else { return };
        match job.run_slice() {
            Some(preview) => (self.preview, self.job) = (Some(preview), None),
            None => emit_deferred(on, SvgExportMsg::Continue),
        }
    }

    fn fields(&self, on: &Callback<Msg>) -> Html {
        let SvgExportOptions { cursor, range: (from, to), speed, .. } = *self;
        let field = |value, is_start| part(TimeField { value, is_start, cursor, on: on.clone() });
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
                { field(from, true) }
                { field(to, false) }
            </>
        }
    }
}

/// The field for one end of the range. It is memoized, because a render would erase what is being typed.
#[derive(PartialEq)]
struct TimeField {
    value: u64,
    is_start: bool,
    cursor: u64,
    on: Callback<Msg>,
}

impl Part for TimeField {
    fn view(&self) -> Html {
        let TimeField { value, is_start, cursor, ref on } = *self;
        let on_change = on_event(on, move |event: Event| {
            let field = event.target_dyn_into::<HtmlInputElement>()?;
            let time = cursor.min(field.value().parse().ok()?);
            // A time that is limited to the current one causes no render.
            field.set_value(&time.to_string());
            Some(if is_start { SvgExportMsg::From(time) } else { SvgExportMsg::To(time) })
        });
        html! {
            <label>
                { if is_start { text::FROM } else { text::TO } }
                <input type="number" min="0" max={cursor.to_string()} value={value.to_string()} onchange={on_change} />
                { "ms" }
            </label>
        }
    }
}

/// Returns the end of the default range of `length`: the playhead `cursor`, or shortly after the last notable
/// event if that would otherwise be out of range. All times are in milliseconds of virtual time.
fn default_end(timeline: &Timeline, cursor: u64, length: u64) -> u64 {
    let marks = |kind| timeline.track().map_or(&[][..], |track| track.marks(kind));
    let moments = TimelineKind::ALL.into_iter().flat_map(marks).map(|mark| mark.place.at.0 / 1_000);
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

/// Returns a state of the viewed branch that is not after `from`, and the branch's record.
fn replay_start(run: &RunState, timeline: &Timeline, from: Micros) -> Result<(World, Record), String> {
    let session = &*run.session;
    let travel = timeline.past_access().travel();
    let replayed = travel.and_then(|travel| {
        Some((
            travel.world_at(travel.viewed(), ReplayEnd::Time(from))?,
            travel.record(session, travel.viewed())?.clone(),
        ))
    });
    if let Some(replayed) = replayed {
        return Ok(replayed);
    }
    let world = session.world();
    Ok((World::new(world.setup().clone()).map_err(|error| error.to_string())?, world.record().clone()))
}

/// Renders a clip as an animated SVG. Returns an error message if that fails.
async fn render_preview(
    replay: Result<(World, Record), String>,
    clip: Clip,
    progress: Progress,
) -> Result<Preview, String> {
    let (start, record) = replay?;
    let mut pause = async |done, total| progress.pause(done, total).await;
    let picture =
        picture_in_pieces(start, &record, &clip, &mut pause).await.map_err(|refusal| match refusal {
            // The refusal's own message suggests a higher speed, which only the CLI has.
            Refusal::TooLong(_) => text::part_too_long(Clip::max_length()),
            _ => refusal.message(),
        })?;
    let data_url = format!("data:image/svg+xml,{}", String::from(encode_uri_component(&picture.svg)));
    Ok(Preview { picture, data_url: data_url.into() })
}
