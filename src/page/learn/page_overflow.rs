//! Makes the page longer than the window if a task's text needs it.
//!
//! The scene's frame is a size container, so its contents cannot enlarge it. It gets a margin instead, and the scene
//! keeps its layout.

use crate::page::common::dom::measure::{SCENE, SCENE_FRAME, SizeObserver, scene_overflow};
use crate::page::common::dom::query::{find, set_style};
use crate::page::common::screen::Screen;
use yew::Callback;

#[derive(Default)]
pub struct PageOverflow {
    observers: Vec<SizeObserver>,
}

impl PageOverflow {
    /// Starts following the scene's size, once that is rendered.
    pub fn watch(&mut self) {
        if self.observers.is_empty() {
            let observe =
                |selector| SizeObserver::new(&find(selector)?, Callback::from(|_| extend(scene_overflow())));
            self.observers = [SCENE, SCENE_FRAME].into_iter().filter_map(observe).collect();
        }
    }
}

impl Drop for PageOverflow {
    fn drop(&mut self) {
        extend(0);
        find("html").inspect(|root| set_style(root, "overflow-y", ""));
    }
}

fn extend(pixels: u32) {
    find("#app .page").inspect(|page| set_style(page, "--overflow", &format!("{pixels}px")));
    // A scrollbar that came and went would move the cluster, and change the text's height again.
    if pixels > 0 && !Screen::current().is_figure {
        find("html").inspect(|root| set_style(root, "overflow-y", "scroll"));
    }
}
