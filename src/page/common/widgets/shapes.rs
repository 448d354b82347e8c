//! Renders [`Shape`]s as SVG elements.

use raftglass_view::common::shape::Shape;
use yew::{Html, html};

pub fn shapes(shapes: &[Shape]) -> Html {
    shapes.iter().map(element).collect()
}

fn element(shape: &Shape) -> Html {
    match shape {
        Shape::Circle { class, at: (x, y), radius } => {
            html! { <circle class={*class} cx={x.to_string()} cy={y.to_string()} r={radius.to_string()} /> }
        }
        Shape::Path { class, d, transform } => {
            html! { <path class={class.clone()} transform={transform.clone()} d={d.clone()} /> }
        }
        Shape::Cell { width, height } => {
            html! { <rect x="0.5" y="0.5" width={width.to_string()} height={height.to_string()} rx="4" /> }
        }
        Shape::Words { class, at: (x, y), words } => {
            html! { <text class={*class} x={x.to_string()} y={y.to_string()}>{ words.clone() }</text> }
        }
        Shape::Group { class, transform, shapes: children } => {
            html! { <g class={*class} transform={transform.clone()}>{ shapes(children) }</g> }
        }
    }
}
