//! Positions a context menu: beside its target, inside of the viewport, and never over the target.

/// A rectangle in the viewport, in CSS pixels; `x` and `y` are its top left corner.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// The position of a menu's top left corner and its height limit, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MenuPlace {
    pub x: f64,
    pub y: f64,
    /// The menu's `max-height`; taller content scrolls.
    pub height: f64,
}

/// The gap between a menu and its target, and between the menu and the viewport's edge, in CSS pixels.
pub const GAP: f64 = 8.0;

/// Positions a menu, given its target, its size and the viewport's size. Tries right of the target, then
/// left, then below or above.
#[must_use]
pub fn place(
    target: Area,
    (width, height): (f64, f64),
    (viewport_width, viewport_height): (f64, f64),
) -> MenuPlace {
    let right = target.x + target.width + GAP;
    let left = target.x - GAP - width;
    let beside =
        if right + width + GAP <= viewport_width { Some(right) } else { Some(left).filter(|x| *x >= GAP) };
    if let Some(x) = beside {
        let height = height.min(viewport_height - 2.0 * GAP);
        return MenuPlace { x, y: clamp_to_viewport(target.y, height, viewport_height), height };
    }
    let x = clamp_to_viewport(target.x, width, viewport_width);
    let below = viewport_height - (target.y + target.height) - 2.0 * GAP;
    let above = target.y - 2.0 * GAP;
    if below >= height || below >= above {
        MenuPlace { x, y: target.y + target.height + GAP, height: height.min(below) }
    } else {
        let height = height.min(above);
        MenuPlace { x, y: target.y - GAP - height, height }
    }
}

/// Clamps a coordinate so that an extent of `length` fits into `available`.
fn clamp_to_viewport(wanted: f64, length: f64, available: f64) -> f64 {
    wanted.min(available - length - GAP).max(GAP)
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const VIEWPORT: (f64, f64) = (800.0, 580.0);

    fn area(x: f64, y: f64) -> Area {
        Area { x, y, width: 80.0, height: 80.0 }
    }

    #[test]
    fn opens_right_of_target_or_left_at_viewport_edge() {
        assert_eq!(
            place(area(100.0, 100.0), (200.0, 300.0), VIEWPORT),
            MenuPlace { x: 188.0, y: 100.0, height: 300.0 }
        );
        assert_eq!(
            place(area(700.0, 100.0), (200.0, 300.0), VIEWPORT),
            MenuPlace { x: 492.0, y: 100.0, height: 300.0 }
        );
        assert_eq!(place(area(100.0, 500.0), (200.0, 300.0), VIEWPORT).y, 272.0);
    }

    #[test]
    fn opens_below_or_above_on_a_phone() {
        let phone = (390.0, 844.0);
        let below = place(area(150.0, 200.0), (240.0, 300.0), phone);
        assert_eq!(below, MenuPlace { x: 142.0, y: 288.0, height: 300.0 });
        let above = place(area(150.0, 700.0), (240.0, 300.0), phone);
        assert_eq!(above.y + above.height + GAP, 700.0);
    }

    proptest! {
        #[test]
        fn never_covers_target_or_leaves_viewport(
            (x, y) in (0.0..1400.0, 0.0..860.0), (width, height) in (160.0..300.0, 40.0..900.0), phone: bool,
        ) {
            let window = if phone { (390.0, 844.0) } else { (1440.0, 900.0) };
            let target = Area { x: f64::min(x, window.0 - 40.0), y: f64::min(y, window.1 - 40.0), width: 40.0, height: 40.0 };
            let MenuPlace { x, y, height } = place(target, (width, height), window);
            prop_assert!(x >= 0.0 && x + width <= window.0 + 0.01 && y >= 0.0 && y + height <= window.1 + 0.01);
            let apart = x >= target.x + target.width || x + width <= target.x
                || y >= target.y + target.height || y + height <= target.y;
            prop_assert!(apart);
        }
    }
}
