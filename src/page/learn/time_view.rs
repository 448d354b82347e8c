//! The [time view](raftglass_view::panels::diagram::Figure) on the page. [`TimeView`] belongs to the chunk `lessons`, and
//! reaches the chunk `time` only through [`Draw`].

use super::board::max_answers;
use crate::page::common::dom::measure::SCENE;
use crate::page::common::dom::query::{find, set_style};
use crate::page::common::dom::{site_file, style_sheet};
use crate::page::common::message::learn::TimeViewLoaded;
use crate::page::common::run_state::RunState;
use raftglass_script::script::{Concept, Detail, Line};
use raftglass_sim::{Micros, World};
use raftglass_text::panels::diagram as text;
use raftglass_view::learn::learning::Learning;
use raftglass_view::learn::scene::Scene;
use raftglass_view::panels::diagram::{DrawingArea, DrawnFigure, Figure, Group, Story};
use raftglass_view::stage::board::TextRoom;
use raftglass_view::stage::geometry::Ring;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::virtual_dom::VTag;
use yew::{Html, html};

pub type Create = fn() -> Box<dyn Draw>;
/// The download of the chunk `time`, which yields `None` if it fails.
pub type Download = Pin<Box<dyn Future<Output = Option<Create>>>>;

/// The entry point of the chunk `time`.
pub fn create() -> Box<dyn Draw> {
    Box::new(Picture::default())
}

#[derive(Clone, Copy, Default)]
enum Code {
    #[default]
    NotRequested,
    Fetching,
    Failed,
    Loaded(Create),
}

#[derive(Default)]
pub struct TimeView {
    code: Rc<Cell<Code>>,
    picture: Option<Box<dyn Draw>>,
    /// The task's scene without the ring; `None` unless the time view is shown.
    scene: Option<Scene>,
}

impl TimeView {
    /// Shows the time view if the script asks for it. The ring stays for the panels, for a run that differs from its
    /// script, and if the code cannot be fetched.
    pub fn refresh(&mut self, learning: &Learning, run: &RunState, download: fn() -> Download) {
        self.scene = None;
        let scene =
            learning.scene().filter(|scene| scene.details.contains(&Detail::Diagram) && !*run.panels_open);
        let Some((scene, lines)) = scene.zip(learning.lines()) else { return };
        match self.code.get() {
            Code::NotRequested => self.fetch(run, download()),
            Code::Fetching => {}
            Code::Failed => return,
            Code::Loaded(create) => {
                if !self.picture.get_or_insert_with(create).refresh(lines, scene, run.session.world()) {
                    return;
                }
            }
        }
        self.scene.insert(scene.clone()).hidden.push(Concept::Ring);
    }

    fn fetch(&self, run: &RunState, download: Download) {
        self.code.set(Code::Fetching);
        let (code, on) = (self.code.clone(), run.on.clone());
        spawn_local(async { _ = style_sheet::fetch(&["time.css"]).await });
        spawn_local(async move {
            match download.await.zip(style_sheet::fetch(&["time.css"]).await) {
                Some((create, ())) => code.set(Code::Loaded(create)),
                None => {
                    code.set(Code::Failed);
                    site_file::report_failure();
                }
            }
            on.emit(TimeViewLoaded.into());
        });
    }

    pub fn scene(&self) -> Option<&Scene> {
        self.scene.as_ref()
    }

    pub fn is_loading(&self) -> bool {
        self.scene.is_some() && self.picture.is_none()
    }

    /// Draws the picture for a stage of this size, if it is shown.
    pub fn lay_out(&mut self, width: f64, height: f64) -> Option<Ring> {
        self.scene.as_ref()?;
        self.picture.iter_mut().for_each(|picture| picture.draw(width, height));
        Some(Ring::hidden(width, height))
    }

    pub fn view(&self) -> Html {
        self.picture.as_ref().map(|picture| picture.view()).unwrap_or_default()
    }

    pub fn paint(&mut self, now: Micros) {
        if let (Some(picture), Some(_)) = (&mut self.picture, &self.scene) {
            picture.move_present(now);
        }
    }
}

pub trait Draw {
    /// Takes the moment to draw. Returns `false` if it is not one of the script's run.
    fn refresh(&mut self, lines: &[Line], scene: &Scene, world: &World) -> bool;
    fn draw(&mut self, width: f64, height: f64);
    fn view(&self) -> Html;
    /// Moves the line of the present, which is all that changes between two refreshes.
    fn move_present(&mut self, now: Micros);
}

#[derive(Default)]
struct Picture {
    /// The script of `story`.
    lines: Vec<Line>,
    story: Option<Story>,
    figure: Option<Figure>,
    /// The chart, the heads and the present. The browser parses only the markup that has changed.
    layers: [Html; 3],
    area: Option<DrawingArea>,
    /// The factor by which the stage shrinks the picture.
    scale: f64,
    /// The times at which the present is drawn, and to which it has been moved.
    drawn_at: Micros,
    moved_to: Micros,
}

impl Draw for Picture {
    fn refresh(&mut self, lines: &[Line], scene: &Scene, world: &World) -> bool {
        if self.lines != lines {
            (self.lines, self.story) = (lines.to_vec(), Story::of(lines));
        }
        self.figure = self.story.as_ref().and_then(|story| Figure::new(story, world, scene));
        (self.drawn_at, self.moved_to) = (world.now(), Micros(u64::MAX));
        self.figure.is_some()
    }

    fn draw(&mut self, width: f64, height: f64) {
        let Some(figure) = &self.figure else { return };
        let DrawnFigure { chart, heads, present, area } = figure.draw(width, height);
        // The view box lets the picture shrink on paper, and in a stage that is too low for its rows.
        let view_box = format!("0 0 {} {}", area.width as i32, area.height as i32);
        self.layers = [chart.into_iter().map(group).collect(), markup(heads), markup(present)]
            .map(|layer| html! { <svg viewBox={view_box.clone()} aria-hidden="true">{ layer }</svg> });
        self.scale = (height / area.height).min(1.0);
        self.area = Some(area);
        if let Some(scene) = find(SCENE) {
            set_style(&scene, "--answers", &max_answers(&self.lines).to_string());
        }
    }

    fn view(&self) -> Html {
        let has_ended = self.figure.as_ref().is_some_and(|figure| !figure.has_future);
        let sentences = self.figure.iter().flat_map(Figure::description);
        let [chart, heads, present] = self.layers.clone();
        html! {
            <div class={format!("board time-view {}", TextRoom::of(&self.lines).class())} data-ended={has_ended.then_some("")} role="group" aria-label={text::DIAGRAM}>
                { chart }
                { heads }
                <div class="time-present">{ present }</div>
                <ul class="unseen">{ for sentences.map(|sentence| html! { <li>{ sentence.clone() }</li> }) }</ul>
            </div>
        }
    }

    fn move_present(&mut self, now: Micros) {
        let Some(area) = self.area.as_ref().filter(|_| now != self.moved_to) else { return };
        let Some(present) = find(".time-present") else { return };
        self.moved_to = now;
        let shift = (area.visible_x(now) - area.visible_x(self.drawn_at)) * self.scale;
        set_style(&present, "transform", &format!("translateX({}px)", shift as i32));
    }
}

fn group(Group { attribute: (name, value), parts }: Group) -> Html {
    let mut element = VTag::new("g");
    element.add_attribute(name, value);
    // Without keys, yew would pair the parts from the end.
    let keyed = parts.into_iter().enumerate().map(|(key, part)| html! { <key={key}>{ markup(part) }</> });
    element.add_child(keyed.collect());
    element.into()
}

fn markup(svg: String) -> Html {
    Html::from_html_unchecked(svg.into())
}
