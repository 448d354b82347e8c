//! Expands the `packed` fields of a call, in which lists refer to the items of earlier lines.
//!
//! Lines are expanded as text and one at a time, so the rest of the reader is independent of packing.

use super::json::{Field, Json, items};
use super::json_scan::scan_objects;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Maximum total size of the items in all expanded lists of a file.
pub const MAX_EXPANDED_BYTES: usize = 512 << 20;
/// Minimum size that an item counts as: that of a parsed entry in memory.
const MIN_ITEM_BYTES: usize = 40;
/// Maximum length of the expanded arguments of one call.
const MAX_ARGS_BYTES: usize = 4 << 20;

/// The lists that the lines so far have defined.
#[derive(Default)]
pub(crate) struct PackedLists {
    /// Source text of each item that was written out.
    items: Vec<String>,
    /// The items of each list as positions in `items`, by the list's ID.
    lists: BTreeMap<String, Vec<u32>>,
    expanded_bytes: usize,
}

impl PackedLists {
    /// Returns whether the lines so far exceed `MAX_EXPANDED_BYTES`. No further list is expanded then.
    pub(crate) fn is_over_limit(&self) -> bool {
        self.expanded_bytes > MAX_EXPANDED_BYTES
    }

    /// Returns the next line of the file with its packed arguments expanded.
    ///
    /// If that fails, a handled call is left without `args`, and so is not understood. A lost call is left
    /// as invalid JSON, and so counts as torn: its number would hide that its handler's line is missing.
    pub(crate) fn expand<'a>(&mut self, line: &'a str) -> Cow<'a, str> {
        if !line.contains("\"packed\"") {
            return Cow::Borrowed(line);
        }
        let (mut expanded, mut rest) = (String::new(), line);
        let is_call = |object: &Json<'_>| object.get("rpc").is_some();
        scan_objects(line, "t", is_call, |call| {
            let Some(packed) = call.field("packed").filter(|packed| packed.value.get("args").is_some())
            else {
                return;
            };
            copy_up_to(packed.raw, &mut rest, &mut expanded);
            let mut object = String::new();
            let written = self.write_value(packed, &mut object);
            if let Some(fields) = written.and_then(|()| object.strip_prefix('{')?.strip_suffix('}')) {
                expanded.push_str("null,");
                expanded.push_str(fields);
            } else if call.get("lost").is_none() {
                expanded.push_str("null");
            }
        });
        Cow::Owned(expanded + rest)
    }

    /// Appends the value of `field` to `out`, with the packed lists in it expanded.
    fn write_value(&mut self, field: &Field<'_>, out: &mut String) -> Option<()> {
        if let Some(parts) = field.value.field("$parts") {
            let list = self.write_list(parts, out)?;
            if let Some(id) = field.value.get("id").and_then(Json::as_str) {
                self.lists.insert(id.to_owned(), list);
            }
            return Some(());
        }
        let mut rest = field.raw;
        for inner in field.value.fields() {
            copy_up_to(inner.raw, &mut rest, out);
            self.write_value(inner, out)?;
        }
        out.push_str(rest);
        Some(())
    }

    /// Appends the list that consists of `parts` to `out`, and returns its items as positions in `self.items`.
    fn write_list(&mut self, parts: &Field<'_>, out: &mut String) -> Option<Vec<u32>> {
        let mut list = Vec::new();
        let mut separator = '[';
        for (part, raw) in items(parts.raw) {
            let mut new = Vec::new();
            let positions = if matches!(part, Json::List(_)) {
                for (_, item) in items(raw) {
                    new.push(u32::try_from(self.items.len()).ok()?);
                    self.items.push(item.to_owned());
                }
                &new
            } else {
                let count = |name| usize::try_from(part.get(name)?.as_u64()?).ok();
                self.lists.get(part.get("of")?.as_str()?)?.get(count("skip")?..)?.get(..count("take")?)?
            };
            for position in positions {
                let item = self.items.get(*position as usize)?;
                self.expanded_bytes = self.expanded_bytes.saturating_add(item.len().max(MIN_ITEM_BYTES));
                if self.is_over_limit() || out.len() + item.len() > MAX_ARGS_BYTES {
                    return None;
                }
                out.push(std::mem::replace(&mut separator, ','));
                out.push_str(item);
            }
            list.extend_from_slice(positions);
        }
        out.push(']');
        list.shrink_to_fit();
        // Malformed parts must not turn a request into a heartbeat.
        (!list.is_empty()).then_some(list)
    }
}

/// Appends the text before `part`, a subslice of `rest`, to `out`, and advances `rest` to the end of `part`.
fn copy_up_to(part: &str, rest: &mut &str, out: &mut String) {
    let start = part.as_ptr().addr() - rest.as_ptr().addr();
    out.push_str(&rest[..start]);
    *rest = &rest[start + part.len()..];
}
