//! Replaces the CSS classes of an SVG with presentation attributes. Slide programs support little CSS, and a
//! strict Content-Security-Policy blocks inline styles.
//!
//! Only this module's own markup and style sheets are supported: one rule per line; type, class, descendant
//! and `:is()` selectors; and `var()` as a whole value. Media queries and the `font` shorthand are ignored.

use std::fmt::Write as _;

/// A CSS rule with a single selector.
struct Rule<'a> {
    selector: String,
    declarations: &'a str,
}

/// An element whose end tag has not been reached.
struct Element<'a> {
    name: &'a str,
    classes: &'a str,
    /// Names and values of the CSS properties and variables that are set on the element.
    properties: Vec<(&'a str, &'a str)>,
}

/// Applies `sheet` to `svg`, and removes the classes and the elements with `display:none`.
pub fn apply(sheet: &str, svg: &str) -> String {
    let rules = parse(sheet);
    let mut path: Vec<Element> = Vec::new();
    let mut output = String::new();
    // Angle brackets in text and attribute values are escaped.
    for (tag, text) in svg.split('<').filter_map(|part| part.split_once('>')) {
        let is_visible = |path: &[Element]| inherited(path, "display") != Some("none");
        let (is_end, is_empty) = (tag.starts_with('/'), tag.ends_with('/'));
        let tag = if is_end { tag.to_owned() } else { open(tag.trim_end_matches('/'), &rules, &mut path) };
        if is_visible(&path) {
            let _ = write!(output, "<{tag}{}>", if is_empty { "/" } else { "" });
        }
        if is_end || is_empty {
            path.pop();
        }
        if is_visible(&path) {
            output.push_str(text);
        }
    }
    output
}

/// Pushes the element of a start tag onto `path`, and returns the tag with presentation attributes.
fn open<'a>(tag: &'a str, rules: &[Rule<'a>], path: &mut Vec<Element<'a>>) -> String {
    let (before, rest) = tag.split_once(" class=\"").unwrap_or((tag, ""));
    let (classes, after) = rest.split_once('"').unwrap_or_default();
    let name = before.split(' ').next().unwrap_or_default();
    let mut element = Element { name, classes, properties: Vec::new() };
    for rule in rules {
        if element.matches(&rule.selector, path) {
            for (name, value) in rule.declarations.split(';').filter_map(|pair| pair.split_once(':')) {
                element.properties.retain(|(known, _)| *known != name);
                element.properties.push((name, value));
            }
        }
    }
    let properties = element.properties.clone();
    path.push(element);
    let mut tag = format!("{before}{after}");
    for (name, value) in properties.into_iter().filter(|(name, _)| !name.starts_with("--") && *name != "font")
    {
        let _ = write!(tag, " {name}=\"{}\"", resolve(value, path).trim_end_matches("px"));
    }
    tag
}

impl Element<'_> {
    fn matches(&self, selector: &str, ancestors: &[Element]) -> bool {
        let (mut compounds, mut ancestors) = (selector.rsplit(' '), ancestors.iter().rev());
        compounds.next().is_some_and(|compound| self.matches_compound(compound))
            && compounds.all(|compound| ancestors.any(|ancestor| ancestor.matches_compound(compound)))
    }

    fn matches_compound(&self, compound: &str) -> bool {
        let mut parts = compound.split('.');
        parts.next().is_some_and(|name| name.is_empty() || name == self.name)
            && parts.all(|class| self.classes.split(' ').any(|own| own == class))
    }
}

/// Returns the value of a property on the innermost element of `path` that sets it.
fn inherited<'a>(path: &[Element<'a>], property: &str) -> Option<&'a str> {
    let mut properties = path.iter().rev().flat_map(|element| &element.properties);
    properties.find(|(name, _)| *name == property).map(|(_, value)| *value)
}

/// Replaces a reference to a variable with its value.
fn resolve<'a>(value: &'a str, path: &[Element<'a>]) -> &'a str {
    let variable = value.strip_prefix("var(").and_then(|name| inherited(path, name.trim_end_matches(')')));
    variable.map_or(value, |value| resolve(value, path))
}

/// Returns the rules of a style sheet in ascending order of precedence.
fn parse(sheet: &str) -> Vec<Rule<'_>> {
    let mut rules = Vec::new();
    for line in sheet.lines().filter(|line| !line.starts_with('@')) {
        let Some((selectors, declarations)) = line.trim_end_matches('}').split_once('{') else { continue };
        let (before, rest) = selectors.split_once(":is(").unwrap_or(("", selectors));
        let (list, after) = rest.split_once(')').unwrap_or((rest, ""));
        rules.extend(
            list.split(',').map(|item| Rule { selector: [before, item, after].concat(), declarations }),
        );
    }
    rules.sort_by_key(|Rule { selector, .. }| {
        (selector.matches('.').count(), selector.split(' ').filter(|part| !part.starts_with('.')).count())
    });
    rules
}
