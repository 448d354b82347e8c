//! Positions a context menu: beside its target, inside of the viewport, and never over the target.

/// A rectangle in the viewport, in CSS pixels; `x` and `y` are its top left corner.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// The top left corner of a menu.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MenuPlace {
    pub x: f64,
    pub y: f64,
    /// Its `max-height`; the rest scrolls.
    pub height: f64,
}

/// The gap between a menu and its target, and between the menu and the viewport's edge.
pub const GAP: f64 = 8.0;

/// Takes the target, the menu's size and the viewport's. Tries right of the target, then left, then below or above.
#[must_use]
pub fn place(about: Area, (width, height): (f64, f64), (all_width, all_height): (f64, f64)) -> MenuPlace {
    let right = about.x + about.width + GAP;
    let left = about.x - GAP - width;
    let beside =
        if right + width + GAP <= all_width { Some(right) } else { Some(left).filter(|x| *x >= GAP) };
    if let Some(x) = beside {
        let height = height.min(all_height - 2.0 * GAP);
        return MenuPlace { x, y: within(about.y, height, all_height), height };
    }
    let x = within(about.x, width, all_width);
    let below = all_height - (about.y + about.height) - 2.0 * GAP;
    let above = about.y - 2.0 * GAP;
    if below >= height || below >= above {
        MenuPlace { x, y: about.y + about.height + GAP, height: height.min(below) }
    } else {
        let height = height.min(above);
        MenuPlace { x, y: about.y - GAP - height, height }
    }
}

/// Clamps a coordinate so that `length` fits into `all`.
fn within(wanted: f64, length: f64, all: f64) -> f64 {
    wanted.min(all - length - GAP).max(GAP)
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const WINDOW: (f64, f64) = (800.0, 580.0);

    fn area(x: f64, y: f64) -> Area {
        Area { x, y, width: 80.0, height: 80.0 }
    }

    #[test]
    fn it_stands_right_of_it_and_left_where_the_window_ends() {
        assert_eq!(
            place(area(100.0, 100.0), (200.0, 300.0), WINDOW),
            MenuPlace { x: 188.0, y: 100.0, height: 300.0 }
        );
        assert_eq!(
            place(area(700.0, 100.0), (200.0, 300.0), WINDOW),
            MenuPlace { x: 492.0, y: 100.0, height: 300.0 }
        );
        assert_eq!(place(area(100.0, 500.0), (200.0, 300.0), WINDOW).y, 272.0);
    }

    #[test]
    fn on_a_phone_it_stands_below_or_above() {
        let phone = (390.0, 844.0);
        let below = place(area(150.0, 200.0), (240.0, 300.0), phone);
        assert_eq!(below, MenuPlace { x: 142.0, y: 288.0, height: 300.0 });
        let above = place(area(150.0, 700.0), (240.0, 300.0), phone);
        assert_eq!(above.y + above.height + GAP, 700.0);
    }

    proptest! {
        #[test]
        fn it_is_never_over_what_it_is_about_and_never_out_of_the_window(
            (x, y) in (0.0..1400.0, 0.0..860.0), (width, height) in (160.0..300.0, 40.0..900.0), phone: bool,
        ) {
            let window = if phone { (390.0, 844.0) } else { (1440.0, 900.0) };
            let about = Area { x: f64::min(x, window.0 - 40.0), y: f64::min(y, window.1 - 40.0), width: 40.0, height: 40.0 };
            let MenuPlace { x, y, height } = place(about, (width, height), window);
            prop_assert!(x >= 0.0 && x + width <= window.0 + 0.01 && y >= 0.0 && y + height <= window.1 + 0.01);
            let apart = x >= about.x + about.width || x + width <= about.x
                || y >= about.y + about.height || y + height <= about.y;
            prop_assert!(apart);
        }
    }
}
