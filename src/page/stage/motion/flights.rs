//! Animates messages in flight. Their SVG elements are pooled outside yew, because at real speed hundreds
//! come and go in a second. A message has no tooltip here: a click opens it in the inspector. In the diagram
//! it has one (`panels/diagram/tooltip.rs`).

use super::{PaintInput, set_style};
use crate::page::common::message::MESSAGE_ID;
use raftglass_sim::MessageId;
use raftglass_view::common::views::term_colour;
use raftglass_view::stage::message_icons::arrow_transform;
use raftglass_view::stage::motion::{MessageIcon, MessageLabel, MovingMessage};
use raftglass_view::stage::moving::Cargo;
use std::fmt::Write as _;
use std::mem::{replace, take};
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element};

const SVG_NAMESPACE: Option<&str> = Some("http://www.w3.org/2000/svg");

/// Maximum number of unused elements kept in each pool.
const MAX_SPARE_ELEMENTS: usize = 12;

pub struct Flights {
    document: Document,
    list: Element,
    /// One pool of SVG elements for each message icon that has been drawn.
    pools: Vec<ElementPool>,
    /// The messages currently drawn, sorted by id.
    sprites: Vec<Sprite>,
    /// Frame counter. A sprite with an older value belongs to a message that is no longer in flight.
    frame: u64,
    buffer: String,
}

struct ElementPool {
    icon: MessageIcon,
    has_cargo: bool,
    template: Element,
    spare: Vec<Element>,
}

/// The element of one message in flight, and the attribute values last written to it.
struct Sprite {
    id: MessageId,
    /// The HTML element that moves, as a layer of its own.
    layer: Element,
    /// The drawing in the layer.
    element: Element,
    /// The index of the pool that the element belongs to.
    pool: usize,
    /// Position in whole pixels, at which a layer stays sharp.
    position: (i64, i64),
    /// Rotation of the arrowhead, in degrees; `None` before it is drawn.
    angle: Option<i32>,
    has_cargo: bool,
    /// Opacity in tenths.
    opacity: u8,
    selected: bool,
    marked: bool,
    held: bool,
    frame: u64,
}

impl Flights {
    pub fn new(document: Document, list: Element) -> Flights {
        list.set_text_content(None);
        Flights { document, list, pools: Vec::new(), sprites: Vec::new(), frame: 0, buffer: String::new() }
    }

    pub fn paint(&mut self, input: &PaintInput, reduced_motion: bool) {
        self.frame += 1;
        input.motion.visit_messages(&mut |message, label| {
            let index = match self.sprites.binary_search_by_key(&message.id, |sprite| sprite.id) {
                Ok(index) => index,
                Err(index) => {
                    let mut label = label();
                    if input.hides_commands {
                        label.cargo.iter_mut().for_each(Cargo::hide_command);
                    }
                    let Some(sprite) = self.create_sprite(message.id, &label) else { return };
                    self.sprites.insert(index, sprite);
                    index
                }
            };
            let sprite = &mut self.sprites[index];
            sprite.frame = self.frame;
            sprite.draw(&message, input, reduced_motion, &mut self.buffer);
        });
        let (frame, pools) = (self.frame, &mut self.pools);
        self.sprites.retain(|sprite| {
            let in_flight = sprite.frame == frame;
            if !in_flight {
                recycle(pools, sprite);
            }
            in_flight
        });
    }

    /// Recycles all sprites, so that the next frame builds each message's label again.
    pub fn clear(&mut self) {
        for sprite in &take(&mut self.sprites) {
            recycle(&mut self.pools, sprite);
        }
    }

    /// Returns the index of the pool for an icon, and creates the pool on first use.
    fn pool_for(&mut self, icon: MessageIcon, has_cargo: bool) -> Option<usize> {
        self.pools.iter().position(|pool| pool.icon == icon && pool.has_cargo == has_cargo).or_else(|| {
            self.pools.push(ElementPool {
                icon,
                has_cargo,
                template: template(&self.document, icon, has_cargo)?,
                spare: Vec::new(),
            });
            Some(self.pools.len() - 1)
        })
    }

    fn create_sprite(&mut self, id: MessageId, label: &MessageLabel) -> Option<Sprite> {
        let pool = self.pool_for(label.icon, label.cargo.is_some())?;
        let ElementPool { spare, template, .. } = self.pools.get_mut(pool)?;
        let layer: Element = match spare.pop() {
            Some(layer) => layer,
            None => {
                self.list.append_child(&template.clone_node_with_deep(true).ok()?).ok()?.dyn_into().ok()?
            }
        };
        let element = layer.first_element_child()?.first_element_child()?;
        element.set_attribute(MESSAGE_ID, &id.0.to_string()).ok()?;
        element.set_attribute("data-message", label.kind).ok()?;
        element.set_attribute("data-from", &label.from.to_string()).ok()?;
        element.set_attribute("data-to", &label.to.to_string()).ok()?;
        let button = element.last_element_child()?;
        let count = element.query_selector(".count").ok()??;
        count.set_text_content(label.weight.as_deref());
        button.set_attribute("aria-label", &label.name).ok()?;
        element.remove_attribute("opacity").ok()?;
        element.set_attribute("class", label.icon.class).ok()?;
        if let Some(cargo) = &label.cargo {
            button.set_attribute("aria-label", &format!("{}: {}", label.name, cargo.command)).ok()?;
            load(&element, cargo);
        }
        set_style(&layer, "display", "");
        Some(Sprite {
            id,
            layer,
            element,
            pool,
            position: (i64::MIN, 0),
            angle: None,
            has_cargo: label.cargo.is_some(),
            opacity: 10,
            selected: false,
            marked: false,
            held: false,
            frame: 0,
        })
    }
}

impl Sprite {
    fn draw(
        &mut self,
        message: &MovingMessage,
        input: &PaintInput,
        reduced_motion: bool,
        buffer: &mut String,
    ) {
        let exact = message.progress;
        let progress = if reduced_motion { (exact * 3.0).floor().min(2.0) / 3.0 + 1.0 / 6.0 } else { exact };
        let Some((point, direction)) = input.ring.message(message.link, message.is_reply, progress) else {
            return;
        };
        // If the stage is too small for the ring, clamp the message to the stage's edge.
        let position = (point.x.max(0.0).round() as i64, point.y.max(0.0).round() as i64);
        if replace(&mut self.position, position) != position {
            buffer.clear();
            let (x, y) = position;
            if write!(buffer, "translate({x}px,{y}px)").is_ok() {
                set_style(&self.layer, "transform", buffer);
            }
        }
        self.rotate_arrow(direction);
        self.fade(message.opacity);
        let element = &self.element;
        toggle_class(element, "selected", &mut self.selected, input.selected == Some(message.id));
        toggle_class(element, "marked", &mut self.marked, input.marked.contains(&message.id));
        toggle_class(element, "held", &mut self.held, message.held);
    }

    /// Points the arrowhead in `direction`, in radians.
    fn rotate_arrow(&mut self, direction: f64) {
        let angle = direction.to_degrees().round() as i32;
        if self.angle.replace(angle) != Some(angle)
            && let Some(arrow) = self.element.first_element_child()
        {
            arrow.set_attribute("transform", &arrow_transform(angle, self.has_cargo)).ok();
        }
    }

    fn fade(&mut self, opacity: u8) {
        if replace(&mut self.opacity, opacity) != opacity {
            let value = if opacity >= 10 { "1".to_string() } else { format!("0.{opacity}") };
            self.element.set_attribute("opacity", &value).ok();
        }
    }
}

/// Adds or removes a CSS class, touching the DOM only if `wanted` differs from the cached `current`.
fn toggle_class(element: &Element, class: &str, current: &mut bool, wanted: bool) {
    if replace(current, wanted) != wanted {
        element.class_list().toggle_with_force(class, wanted).ok();
    }
}

/// Puts the element of a message that is no longer in flight back into its pool, unless the pool is full.
/// It is hidden, not removed: adding or removing an element makes the browser check all `:has()` rules again.
fn recycle(pools: &mut [ElementPool], sprite: &Sprite) {
    let Some(pool) = pools.get_mut(sprite.pool).filter(|pool| pool.spare.len() < MAX_SPARE_ELEMENTS) else {
        return sprite.layer.remove();
    };
    set_style(&sprite.layer, "display", "none");
    for name in [MESSAGE_ID, "data-message", "class"] {
        sprite.element.remove_attribute(name).ok();
    }
    pool.spare.push(sprite.layer.clone());
}

/// Draws the entries that a message carries into its element.
fn load(element: &Element, cargo: &Cargo) -> Option<()> {
    let class = |term| format!("term-{}", term_colour(term));
    element.class_list().add_1(&class(cargo.term)).ok()?;
    let entries = element.query_selector(".cargo").ok()??;
    let behind = cargo.first_term.map_or_else(|| "absent".to_owned(), class);
    entries.first_element_child()?.set_attribute("class", &behind).ok()?;
    entries.last_element_child()?.set_text_content(Some(&cargo.command));
    Some(())
}

/// Creates the layer that is cloned for each message with this icon, or with entries in its place.
fn template(document: &Document, icon: MessageIcon, has_cargo: bool) -> Option<Element> {
    let create = |name: &str, attributes: &[(&str, &str)]| {
        let element = document.create_element_ns(SVG_NAMESPACE, name).ok()?;
        for (attribute, value) in attributes {
            element.set_attribute(attribute, value).ok()?;
        }
        Some(element)
    };
    let item = create("g", &[("class", icon.class), ("role", "listitem")])?;
    let button = create("g", &[("role", "button"), ("tabindex", "-1")])?;
    let arrow = create("path", &[("class", "arrowhead"), ("d", icon.arrow)])?;
    let (count_x, count_y, radius) = if has_cargo { ("30", "-14", "28") } else { ("13", "-7", "19") };
    let count =
        create("text", &[("class", "count"), ("x", count_x), ("y", count_y), ("aria-hidden", "true")])?;
    let append = |parent: &Element, children: &[Element]| {
        children.iter().try_for_each(|child| parent.append_child(child).ok().map(drop))
    };
    let hit = create("circle", &[("class", "hit"), ("r", radius)])?;
    if has_cargo {
        let entry =
            |x, y| create("rect", &[("x", x), ("y", y), ("width", "46"), ("height", "24"), ("rx", "4")]);
        let cargo = create("g", &[("class", "cargo")])?;
        append(&cargo, &[entry("-18", "-17")?, entry("-23", "-12")?, create("text", &[("y", "4")])?])?;
        append(&button, &[hit, cargo])?;
    } else {
        let outline = create("path", &[("class", "outline"), ("d", icon.outline)])?;
        append(&button, &[hit, outline, create("path", &[("class", "mark"), ("d", icon.mark)])?])?;
    }
    append(&item, &[arrow, count, button])?;
    let (layer, drawing) = (document.create_element("div").ok()?, create("svg", &[("role", "none")])?);
    if has_cargo {
        layer.set_attribute("class", "loaded").ok()?;
    }
    append(&drawing, &[item])?;
    append(&layer, &[drawing])?;
    Some(layer)
}
