//! Replaces the CSS classes of an SVG with presentation attributes. Slide programs support little CSS, and a
//! strict Content-Security-Policy blocks inline styles.
//!
//! Only this module's own markup and style sheets are supported: one rule per line; type, class and descendant
//! selectors; `:is()` as a whole compound; and `var()` as a whole value. Media queries and the `font` shorthand are
//! ignored.

use std::collections::BTreeMap;

/// A parsed style sheet.
struct Sheet<'a> {
    /// The rules in ascending order of precedence.
    rules: Vec<Rule<'a>>,
    /// The positions in `rules` by [`Compound::key`] of their subject, so that an element tests only a few rules.
    by_key: BTreeMap<&'a str, Vec<usize>>,
}

/// A CSS rule with a single selector.
struct Rule<'a> {
    /// The compounds of the selector, with the subject last.
    selector: Vec<Compound<'a>>,
    declarations: Vec<(&'a str, &'a str)>,
}

/// A selector without combinators, such as `text.banded`.
struct Compound<'a> {
    /// The element's name; empty for any element.
    name: &'a str,
    classes: Vec<&'a str>,
}

/// An element whose end tag has not been reached.
struct Element<'a> {
    name: &'a str,
    classes: Vec<&'a str>,
    /// Names and values of the CSS properties and variables that are set on the element.
    properties: Vec<(&'a str, &'a str)>,
    /// Whether the element or one of its ancestors has `display:none`.
    is_hidden: bool,
}

/// Applies `sheet` to `svg`, and removes the classes and the elements with `display:none`.
pub fn apply(sheet: &str, svg: &str) -> String {
    let sheet = Sheet::parse(sheet);
    let mut path: Vec<Element> = Vec::new();
    let mut output = String::new();
    // Angle brackets in text and attribute values are escaped.
    for (tag, text) in svg.split('<').filter_map(|part| part.split_once('>')) {
        if tag.starts_with('/') {
            if !is_hidden(&path) {
                output.extend(["<", tag, ">"]);
            }
            path.pop();
        } else {
            open(tag, &sheet, &mut path, &mut output);
        }
        if !is_hidden(&path) {
            output.push_str(text);
        }
    }
    output
}

fn is_hidden(path: &[Element]) -> bool {
    path.last().is_some_and(|element| element.is_hidden)
}

/// Writes a start tag with presentation attributes, and pushes its element onto `path` unless it is empty.
fn open<'a>(tag: &'a str, sheet: &Sheet<'a>, path: &mut Vec<Element<'a>>, output: &mut String) {
    let (is_empty, tag) = (tag.ends_with('/'), tag.trim_end_matches('/'));
    let (before, rest) = tag.split_once(" class=\"").unwrap_or((tag, ""));
    let (classes, after) = rest.split_once('"').unwrap_or_default();
    let name = before.split(' ').next().unwrap_or_default();
    let classes = classes.split_ascii_whitespace().collect();
    let mut element = Element { name, classes, properties: Vec::new(), is_hidden: is_hidden(path) };
    element.properties = sheet.properties(&element, path);
    element.is_hidden |= element.properties.contains(&("display", "none"));
    path.push(element);
    if let Some(element) = path.last().filter(|element| !element.is_hidden) {
        output.extend(["<", before, after]);
        for (name, value) in &element.properties {
            if !name.starts_with("--") && *name != "font" {
                output.extend([" ", name, "=\"", resolve(value, path).trim_end_matches("px"), "\""]);
            }
        }
        output.push_str(if is_empty { "/>" } else { ">" });
    }
    if is_empty {
        path.pop();
    }
}

impl<'a> Sheet<'a> {
    fn parse(sheet: &'a str) -> Sheet<'a> {
        let mut rules = Vec::new();
        for line in sheet.lines().filter(|line| !line.starts_with('@')) {
            let Some((selectors, block)) = line.trim_end_matches('}').split_once('{') else { continue };
            let declarations: Vec<_> = block.split(';').filter_map(|pair| pair.split_once(':')).collect();
            let (before, rest) = selectors.split_once(":is(").unwrap_or(("", selectors));
            let (list, after) = rest.split_once(')').unwrap_or((rest, ""));
            for item in list.split(',') {
                let compounds = [before, item, after].into_iter().flat_map(str::split_ascii_whitespace);
                let selector = compounds.map(Compound::parse).collect();
                rules.push(Rule { selector, declarations: declarations.clone() });
            }
        }
        rules.sort_by_key(Rule::specificity);
        let mut by_key: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (position, rule) in rules.iter().enumerate() {
            if let Some(subject) = rule.selector.last() {
                by_key.entry(subject.key()).or_default().push(position);
            }
        }
        Sheet { rules, by_key }
    }

    /// Returns the properties that the rules set on an element.
    fn properties(&self, element: &Element, ancestors: &[Element]) -> Vec<(&'a str, &'a str)> {
        let keys = element.classes.iter().chain([&element.name]);
        let mut matching: Vec<usize> = (keys.filter_map(|key| self.by_key.get(*key)).flatten().copied())
            .filter(|position| self.rules[*position].matches(element, ancestors))
            .collect();
        matching.sort_unstable();
        let mut properties: Vec<(&str, &str)> = Vec::new();
        for &(name, value) in matching.iter().flat_map(|position| &self.rules[*position].declarations) {
            properties.retain(|(known, _)| *known != name);
            properties.push((name, value));
        }
        properties
    }
}

impl Rule<'_> {
    /// Returns the numbers of classes and of element names in the selector.
    fn specificity(&self) -> (usize, usize) {
        let classes = self.selector.iter().map(|compound| compound.classes.len()).sum();
        (classes, self.selector.iter().filter(|compound| !compound.name.is_empty()).count())
    }

    fn matches(&self, element: &Element, ancestors: &[Element]) -> bool {
        let (mut compounds, mut ancestors) = (self.selector.iter().rev(), ancestors.iter().rev());
        compounds.next().is_some_and(|subject| subject.matches(element))
            && compounds.all(|compound| ancestors.any(|ancestor| compound.matches(ancestor)))
    }
}

impl<'a> Compound<'a> {
    fn parse(text: &'a str) -> Compound<'a> {
        let mut parts = text.split('.');
        Compound { name: parts.next().unwrap_or_default(), classes: parts.collect() }
    }

    /// Returns a class or name that every matching element has.
    fn key(&self) -> &'a str {
        self.classes.last().copied().unwrap_or(self.name)
    }

    fn matches(&self, element: &Element) -> bool {
        (self.name.is_empty() || self.name == element.name)
            && self.classes.iter().all(|class| element.classes.contains(class))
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
