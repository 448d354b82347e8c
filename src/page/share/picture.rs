//! The dialog that previews and saves the displayed moment as a still SVG, or a part of the run as an animated one.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::job::{Job, Progress, RunningJob};
use crate::page::common::message::tools::SvgExportMsg;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::{Part, on_event, part};
use crate::page::timeline::Timeline;
use js_sys::encode_uri_component;
use raftglass_embed::Speed;
use raftglass_script::script::Concept;
use raftglass_sim::{Micros, Record, ReplayEnd, World};
use raftglass_text::share::{picture as text, storyboard};
use raftglass_text::{Label, thousandths};
use raftglass_view::learn::scene::Scene;
use raftglass_view::share::picture::{
    Clip, Picture, Refusal, ScriptView, picture_in_pieces, still, still_of_scene,
};
use raftglass_view::timeline::TimelineKind;
use std::mem;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, TargetCast as _, html};

/// The state of the open dialog.
pub struct PictureDialog {
    /// Virtual time of the playhead when the dialog opened, in whole milliseconds. Nothing later is exported.
    cursor: Micros,
    still: Preview,
    /// The concepts that the screen leaves out.
    hidden: Vec<Concept>,
    /// The reason why no animation is offered, if there is one.
    refusal: Option<Label>,
    /// Whether the storyboard is offered in place of an animation.
    has_storyboard: bool,
    /// The animation, once it has been chosen. It keeps its range while the still picture is shown.
    animation: Option<Animation>,
    shows_animation: bool,
}

struct Animation {
    /// Start and end of the exported range; `None` while a field has no valid time.
    range: (Option<Micros>, Option<Micros>),
    /// Speed of the animation, unless the range is too long for it.
    speed: Speed,
    hidden: Vec<Concept>,
    /// The latest finished preview. It stays while the next one is drawn, so that the dialog keeps its size.
    preview: Option<Result<Preview, String>>,
    /// The drawing of `range`, while it is unfinished.
    job: Option<RunningJob<Result<Preview, String>>>,
    /// Whether *Save* was pressed during that drawing.
    saves_when_drawn: bool,
}

struct Preview {
    picture: Picture,
    data_url: AttrValue,
    /// The end of the file's name, without its extension.
    suffix: String,
}

/// Selectable lengths of the animation, in seconds.
const LENGTHS_SECS: [u64; 4] = [5, 10, 20, 30];
const DEFAULT_LENGTH_SECS: u64 = 10;

impl PictureDialog {
    /// Draws the displayed moment, with the `scene` of the open task and the `view` of its script.
    pub fn new(
        run: &RunState,
        scene: Option<&Scene>,
        view: ScriptView,
        has_storyboard: bool,
    ) -> PictureDialog {
        let world = run.session.world();
        let millis = world.now().0 / 1_000;
        // The panels bring the ring back.
        let view = match view {
            ScriptView::Time(story) if !story.contains(world) => ScriptView::Ring,
            _ if *run.panels_open => ScriptView::Ring,
            view => view,
        };
        let picture = match scene {
            Some(scene) => still_of_scene(world, scene, &view),
            None => still(world, None),
        };
        PictureDialog {
            cursor: Micros::from_millis(millis),
            still: Preview::new(picture, format!("{millis}ms-still")),
            hidden: scene.map(|scene| scene.hidden.clone()).unwrap_or_default(),
            refusal: match (view, millis) {
                (ScriptView::Ring, 0) => Some(text::NO_TIME_PASSED),
                (ScriptView::Ring, _) => None,
                _ => Some(text::ONLY_RING),
            },
            has_storyboard,
            animation: None,
            shows_animation: false,
        }
    }

    pub fn handle_message(&mut self, run: &RunState, timeline: &Timeline, msg: &SvgExportMsg) {
        match (msg, &mut self.animation) {
            (SvgExportMsg::Animate(is_chosen), animation) => {
                self.shows_animation = *is_chosen;
                if *is_chosen && animation.is_none() {
                    *animation = Some(Animation::new(self.cursor, self.hidden.clone(), run, timeline));
                }
            }
            (SvgExportMsg::Save, _) if !self.shows_animation => self.still.save(run),
            (SvgExportMsg::Save, Some(animation)) => animation.saves_when_drawn = true,
            (SvgExportMsg::Range(from, to), Some(animation)) => {
                animation.draw((Some(*from), Some(*to)), run, timeline)
            }
            (SvgExportMsg::From(from), Some(animation)) => {
                animation.draw((*from, animation.range.1), run, timeline)
            }
            (SvgExportMsg::To(to), Some(animation)) => {
                animation.draw((animation.range.0, *to), run, timeline)
            }
            (SvgExportMsg::Progressed, Some(animation)) => animation.take_preview(),
            (_, None) => {}
        }
        if let Some(animation) = &mut self.animation
            && animation.job.is_none()
            && mem::take(&mut animation.saves_when_drawn)
            && let Some(Ok(preview)) = &animation.preview
        {
            preview.save(run);
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        html! {
            <div class="share picture-export">
                { dialog_header(text::TITLE, on) }
                if self.refusal.is_none() {
                    <div class="choice" role="radiogroup" aria-label={text::TITLE}>
                        { self.radio(text::STILL, false, on) }
                        { self.radio(text::MOVING, true, on) }
                    </div>
                }
                { match &self.animation {
                    Some(animation) if self.shows_animation => animation.view(self.cursor, on),
                    _ => self.still_view(on),
                } }
            </div>
        }
    }

    fn radio(&self, label: Label, is_animation: bool, on: &Callback<Msg>) -> Html {
        let onchange = on.reform(move |_: Event| SvgExportMsg::Animate(is_animation).into());
        html! {
            <label>
                <input type="radio" name="picture" checked={is_animation == self.shows_animation} {onchange} />
                <span>{ label }</span>
            </label>
        }
    }

    fn still_view(&self, on: &Callback<Msg>) -> Html {
        let storyboard = if self.refusal.is_some() && self.has_storyboard {
            Button::new(storyboard::STORYBOARD, Msg::Dialog(Some(Dialog::Storyboard))).view(on)
        } else {
            Html::default()
        };
        html! {
            <>
                <p class="hint">{ self.refusal.unwrap_or(text::STILL_ABOUT) }</p>
                { self.still.view("on-paper") }
                { save_row(storyboard, on) }
            </>
        }
    }
}

/// Renders *Save*, and `beside` it.
fn save_row(beside: Html, on: &Callback<Msg>) -> Html {
    html! {
        <div class="share-file">
            { Button::new(text::SAVE, SvgExportMsg::Save.into()).primary().view(on) }
            { beside }
        </div>
    }
}

impl Preview {
    fn new(picture: Picture, suffix: String) -> Preview {
        let data_url = format!("data:image/svg+xml,{}", String::from(encode_uri_component(&picture.svg)));
        Preview { picture, data_url: data_url.into(), suffix }
    }

    fn view(&self, class: &'static str) -> Html {
        html! { <img {class} src={&self.data_url} alt={self.picture.title.clone()} /> }
    }

    fn save(&self, run: &RunState) {
        let name = format!("raftglass-{}-{}.svg", run.session.world().setup().seed, self.suffix);
        let content = Content::Text(self.picture.svg.clone().into(), "image/svg+xml");
        download::save(File { name, content }, run.on);
    }
}

impl Animation {
    /// Begins to draw the latest events before `cursor`.
    fn new(cursor: Micros, hidden: Vec<Concept>, run: &RunState, timeline: &Timeline) -> Animation {
        // Above the default speed, messages are hard to see.
        let speed = run.playback.speed.min(Speed::START);
        let end = default_end(timeline, cursor.0 / 1_000, virtual_millis(DEFAULT_LENGTH_SECS, speed));
        let end = Micros::from_millis(end);
        let range = (Some(start_of(end, DEFAULT_LENGTH_SECS, speed)), Some(end));
        let mut animation =
            Animation { range, speed, hidden, preview: None, job: None, saves_when_drawn: false };
        animation.draw(range, run, timeline);
        animation
    }

    /// Begins to draw a range, in place of any unfinished drawing.
    fn draw(&mut self, range: (Option<Micros>, Option<Micros>), run: &RunState, timeline: &Timeline) {
        self.range = range;
        let (Some(from), Some(to)) = range else {
            (self.preview, self.job) = (Some(Err(text::NOT_A_TIME.to_string())), None);
            return;
        };
        let clip = Clip { hidden: self.hidden.clone(), ..Clip::new(from, to, self.speed) }.fitted();
        let replay = replay_start(run, timeline, from);
        let job = Job::new(|progress| render_preview(replay, clip, progress));
        self.job = Some(job.spawn(run.on.reform(|()| SvgExportMsg::Progressed.into())));
    }

    fn take_preview(&mut self) {
        if let Some(preview) = self.job.as_ref().and_then(RunningJob::take_result) {
            (self.preview, self.job) = (Some(preview), None);
        }
    }

    fn view(&self, cursor: Micros, on: &Callback<Msg>) -> Html {
        html! {
            <>
                <p class="hint">{ text::MOVING_ABOUT }</p>
                <div class="share-file">{ self.fields(cursor, on) }</div>
                if let Some(Ok(preview)) = &self.preview {
                    { preview.view("") }
                }
                { match (&self.job, &self.preview) {
                    // The button stays during a drawing, which a click on it starts by taking the focus from a field.
                    (Some(job), _) => save_row(job.view(text::DRAWING), on),
                    (None, Some(Ok(Preview { picture, .. }))) => save_row(html! {
                        <p class="hint" role="status">{ text::size(picture.svg.len(), picture.millis) }</p>
                    }, on),
                    (None, Some(Err(error))) => html! { <p class="failed" role="status">{ error }</p> },
                    (None, None) => Html::default(),
                } }
            </>
        }
    }

    fn fields(&self, cursor: Micros, on: &Callback<Msg>) -> Html {
        let Animation { range: (from, to), speed, .. } = *self;
        let field = |value, is_start| part(TimeField { value, is_start, cursor, on: on.clone() });
        let on_length = on_event(on, move |event: Event| {
            let seconds = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok()?;
            Some(SvgExportMsg::Range(start_of(cursor, seconds, speed), cursor))
        });
        let is_selected = |seconds| self.range == (Some(start_of(cursor, seconds, speed)), Some(cursor));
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
    value: Option<Micros>,
    is_start: bool,
    cursor: Micros,
    on: Callback<Msg>,
}

impl Part for TimeField {
    fn view(&self) -> Html {
        let TimeField { value, is_start, cursor, ref on } = *self;
        let on_change = on_event(on, move |event: Event| {
            let field = event.target_dyn_into::<HtmlInputElement>()?;
            // A field without a number has the value NaN.
            let micros = (field.value_as_number() * 1_000.0).round();
            let time = (micros >= 0.0).then(|| Micros(micros as u64).min(cursor));
            // A time that is limited to the current one causes no render.
            field.set_value(&in_millis(time));
            Some(if is_start { SvgExportMsg::From(time) } else { SvgExportMsg::To(time) })
        });
        html! {
            <label>
                { if is_start { text::FROM } else { text::TO } }
                <input type="number" min="0" max={thousandths(cursor.0)} step="any" value={in_millis(value)} onchange={on_change} />
                { "ms" }
            </label>
        }
    }
}

/// Formats a time as the value of its field.
fn in_millis(time: Option<Micros>) -> String {
    time.map(|time| thousandths(time.0)).unwrap_or_default()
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

/// Returns the start of an animation that lasts `seconds` and ends at `end`.
fn start_of(end: Micros, seconds: u64, speed: Speed) -> Micros {
    Micros(end.0.saturating_sub(1_000 * virtual_millis(seconds, speed)))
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
    Ok(Preview::new(picture, format!("{}ms", clip.from.0 / 1_000)))
}
