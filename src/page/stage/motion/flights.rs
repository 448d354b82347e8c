//! Messages in flight. Their SVG elements are pooled outside yew, because at real speed hundreds come and go in a second.
//! A message has no tooltip here: a click opens it in the inspector. In the diagram it has one (`panels/diagram/tooltips.rs`).

use super::{MESSAGE_ID, Scene};
use raftglass_sim::{InFlight, MessageId, Micros};
use raftglass_text as text;
use raftglass_view::kit::glyph::Glyph;
use raftglass_view::stage::moving;
use std::fmt::Write as _;
use std::mem::replace;
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element};

const SVG: Option<&str> = Some("http://www.w3.org/2000/svg");

/// How many elements of one shape are kept for later.
const SPARE: usize = 12;

pub struct Flights {
    layer: Element,
    /// One for each of [`Glyph::ALL`].
    pools: Vec<ElementPool>,
    /// Sorted by id.
    sprites: Vec<Sprite>,
    /// Tells the messages of this frame from those that are gone.
    frame: u64,
    buffer: String,
}

struct ElementPool {
    glyph: Glyph,
    template: Element,
    spare: Vec<Element>,
}

struct Sprite {
    id: MessageId,
    element: Element,
    glyph: Glyph,
    /// Where it is drawn, in tenths of pixels.
    place: (i64, i64),
    /// Of its wake, in degrees; `None` before it is drawn.
    angle: Option<i16>,
    /// In tenths.
    opacity: u8,
    selected: bool,
    held: bool,
    frame: u64,
}

impl Flights {
    pub fn new(document: &Document, layer: Element) -> Option<Flights> {
        layer.set_text_content(None);
        let pool = |glyph: Glyph| {
            Some(ElementPool { glyph, template: template(document, glyph)?, spare: Vec::new() })
        };
        Some(Flights {
            layer,
            pools: Glyph::ALL.into_iter().map(pool).collect::<Option<_>>()?,
            sprites: Vec::new(),
            frame: 0,
            buffer: String::new(),
        })
    }

    pub fn paint(&mut self, scene: &Scene, reduced_motion: bool) {
        self.frame += 1;
        for flight in scene.world.in_flight() {
            let place = match self.sprites.binary_search_by_key(&flight.id, |sprite| sprite.id) {
                Ok(place) => place,
                Err(place) => {
                    let Some(sprite) = self.create_sprite(flight) else { continue };
                    self.sprites.insert(place, sprite);
                    place
                }
            };
            let sprite = &mut self.sprites[place];
            sprite.frame = self.frame;
            sprite.draw(flight, scene, reduced_motion, &mut self.buffer);
        }
        let (frame, pools) = (self.frame, &mut self.pools);
        self.sprites.retain(|sprite| {
            let stays = sprite.frame == frame;
            if !stays {
                sprite.element.remove();
                recycle(pools, sprite);
            }
            stays
        });
    }

    fn create_sprite(&mut self, flight: &InFlight) -> Option<Sprite> {
        let glyph = Glyph::of(&flight.message);
        let pool = self.pools.iter_mut().find(|pool| pool.glyph == glyph)?;
        let element = match pool.spare.pop() {
            Some(element) => element,
            None => pool.template.clone_node_with_deep(true).ok()?.dyn_into().ok()?,
        };
        let message = &flight.message;
        element.set_attribute(MESSAGE_ID, &flight.id.0.to_string()).ok()?;
        element.set_attribute("data-message", message.kind().name()).ok()?;
        element.set_attribute("data-from", &message.from.to_string()).ok()?;
        element.set_attribute("data-to", &message.to.to_string()).ok()?;
        let button = element.last_element_child()?;
        let count = element.query_selector(".count").ok()??;
        count.set_text_content(moving::weight(message).as_deref());
        button.set_attribute("aria-label", &text::message_name(message)).ok()?;
        element.remove_attribute("opacity").ok()?;
        element.class_list().remove_2("selected", "held").ok()?;
        self.layer.append_child(&element).ok()?;
        Some(Sprite {
            id: flight.id,
            element,
            glyph,
            place: (i64::MIN, 0),
            angle: None,
            opacity: 10,
            selected: false,
            held: false,
            frame: 0,
        })
    }
}

impl Sprite {
    fn draw(&mut self, flight: &InFlight, scene: &Scene, reduced_motion: bool, buffer: &mut String) {
        let now = scene.world.now();
        let exact = moving::share(flight, now);
        let share = if reduced_motion { (exact * 3.0).floor().min(2.0) / 3.0 + 1.0 / 6.0 } else { exact };
        let (from, to) = (flight.message.from.position(), flight.message.to.position());
        let Some(point) = scene.ring.on_the_way(from, to, share) else { return };
        // On a stage that is too small for its ring, what would be outside stays at its edge.
        let place = ((point.x.max(0.0) * 10.0) as i64, (point.y.max(0.0) * 10.0) as i64);
        if replace(&mut self.place, place) != place {
            buffer.clear();
            let (x, y) = place;
            if write!(buffer, "translate({}.{} {}.{}){}", x / 10, x % 10, y / 10, y % 10, scene.scale).is_ok()
            {
                self.element.set_attribute("transform", buffer).ok();
            }
        }
        self.rotate_wake(scene.ring.direction(from, to));
        self.fade(flight, now);
        let element = &self.element;
        toggle_class(element, "selected", &mut self.selected, scene.selected == Some(flight.id));
        toggle_class(element, "held", &mut self.held, flight.held.is_some());
    }

    /// The wake shows where a message comes from, which tells requests from answers on one link.
    fn rotate_wake(&mut self, direction: Option<f64>) {
        let angle = direction.map(|direction| direction.to_degrees().round() as i16);
        if replace(&mut self.angle, angle) != angle
            && let (Some(angle), Some(wake)) = (angle, self.element.first_element_child())
        {
            wake.set_attribute("transform", &format!("rotate({angle})")).ok();
        }
    }

    fn fade(&mut self, flight: &InFlight, now: Micros) {
        let opacity = moving::opacity(flight, now);
        if replace(&mut self.opacity, opacity) != opacity {
            let value = if opacity >= 10 { "1".to_string() } else { format!("0.{opacity}") };
            self.element.set_attribute("opacity", &value).ok();
        }
    }
}

fn toggle_class(element: &Element, class: &str, has: &mut bool, wants: bool) {
    if replace(has, wants) != wants {
        element.class_list().toggle_with_force(class, wants).ok();
    }
}

/// Returns the element of a message that is gone to its pool.
fn recycle(pools: &mut [ElementPool], sprite: &Sprite) {
    if let Some(pool) = pools.iter_mut().find(|pool| pool.glyph == sprite.glyph)
        && pool.spare.len() < SPARE
    {
        pool.spare.push(sprite.element.clone());
    }
}

/// The element that is cloned for each message with this glyph.
fn template(document: &Document, glyph: Glyph) -> Option<Element> {
    let make = |name: &str, attributes: &[(&str, &str)]| {
        let element = document.create_element_ns(SVG, name).ok()?;
        for (attribute, value) in attributes {
            element.set_attribute(attribute, value).ok()?;
        }
        Some(element)
    };
    let item = make("g", &[("class", glyph.class()), ("role", "listitem")])?;
    let button = make("g", &[("role", "button"), ("tabindex", "-1")])?;
    let wake = make("path", &[("class", "wake"), ("d", glyph.wake())])?;
    let count = make("text", &[("class", "count"), ("x", "13"), ("y", "-7"), ("aria-hidden", "true")])?;
    let hit = make("circle", &[("class", "hit"), ("r", "17")])?;
    let outline = make("path", &[("class", "outline"), ("d", glyph.outline())])?;
    let symbol = make("path", &[("class", "mark"), ("d", glyph.mark())])?;
    for (parent, children) in [(&button, [&hit, &outline, &symbol]), (&item, [&wake, &count, &button])] {
        for child in children {
            parent.append_child(child).ok()?;
        }
    }
    Some(item)
}
