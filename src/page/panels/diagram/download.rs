//! Downloads the diagram as an SVG or PNG file.

use super::{DiagramPanel, RunState};
use crate::page::common::browser::yield_now;
use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::message::Msg;
use crate::page::common::widgets::download;
use crate::page::timeline::Timeline;
use js_sys::{Function, Promise, encode_uri_component};
use raftglass_sim::ENGINE;
use raftglass_text::panels::{diagram as text, safety};
use raftglass_view::panels::diagram::{Origin, export};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, window};

/// PNG pixels per CSS pixel.
const PNG_SCALE: u32 = 2;

#[derive(Clone, Copy, PartialEq)]
pub enum Format {
    Svg,
    Png,
}

impl DiagramPanel {
    /// Saves the diagram now, or as soon as it is complete.
    pub(super) fn request_file(&mut self, format: Format, run: &RunState, timeline: &Timeline) {
        if !self.requested_files.contains(&format) {
            self.requested_files.push(format);
        }
        self.save_requested_files(run, timeline);
    }

    pub(super) fn save_requested_files(&mut self, run: &RunState, timeline: &Timeline) {
        if self.requested_files.is_empty() || self.is_loading(timeline) {
            return;
        }
        let Some((svg, name)) = self.export_svg(run, timeline) else { return };
        for format in self.requested_files.drain(..) {
            match format {
                Format::Svg => save_svg(svg.clone(), &name, run),
                Format::Png => save_png(svg.clone(), &name, run),
            }
        }
    }

    pub(super) fn cancel_requested_files(&mut self, run: &RunState) {
        if !self.requested_files.is_empty() {
            self.requested_files.clear();
            run.notice(text::SAVE_CANCELLED);
        }
    }

    /// Returns the diagram as SVG text, and its file name without extension. Returns `None` if the diagram is
    /// not drawn yet.
    fn export_svg(&self, run: &RunState, timeline: &Timeline) -> Option<(String, String)> {
        let ((diagram, _), view) = (self.visible_diagram(run, timeline)?, self.view.as_ref()?);
        let world = run.session.world();
        let setup = world.setup();
        let actions = world.record().actions().len();
        let origin = Origin {
            run: text::origin(setup.seed, setup.servers, ENGINE, actions),
            modified: setup.rules.modified().then(|| safety::not_raft(setup)),
        };
        let name = format!("raftglass-{}-{}ms", setup.seed, view.window.from.0 / 1_000);
        Some((export(&diagram, view, &origin), name))
    }
}

fn save_svg(svg: String, name: &str, run: &RunState) {
    let file = File { name: format!("{name}.svg"), content: Content::Text(svg.into(), "image/svg+xml") };
    if download::save(file, run.on).is_none() {
        run.notice(text::NOT_SAVED);
    }
}

fn save_png(svg: String, name: &str, run: &RunState) {
    let (name, on) = (format!("{name}.png"), run.on.clone());
    spawn_local(async move {
        yield_now().await;
        let file = rasterize(&svg).await.map(|content| File { name, content });
        if file.and_then(|file| download::save(file, &on)).is_none() {
            on.emit(Msg::Notice(text::NOT_SAVED.into()));
        }
    });
}

/// Converts the SVG to a PNG on a canvas, or returns `None` if the browser cannot. The SVG is loaded as a
/// `data:` URL, which the content security policy must allow for images.
async fn rasterize(svg: &str) -> Option<Content> {
    let document = window()?.document()?;
    let image: HtmlImageElement = document.create_element("img").ok()?.dyn_into().ok()?;
    image.set_src(&format!("data:image/svg+xml,{}", String::from(encode_uri_component(svg))));
    JsFuture::from(image.decode()).await.ok()?;
    let (width, height) = (image.natural_width() * PNG_SCALE, image.natural_height() * PNG_SCALE);
    let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width(width);
    canvas.set_height(height);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let (width, height) = (f64::from(width), f64::from(height));
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
    let resolve = Promise::new(&mut |resolve: Function, reject: Function| {
        if canvas.to_blob(&resolve).is_err() {
            reject.call0(&JsValue::NULL).ok();
        }
    });
    let blob = JsFuture::from(resolve).await.ok()?.dyn_into().ok()?;
    Some(Content::Picture(blob, canvas.to_data_url().ok()?.into()))
}
