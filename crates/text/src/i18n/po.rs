//! Reads and checks gettext PO files. The build script uses this module; the library contains it only for its tests.

use polib::message::MessageView;
use std::collections::{BTreeMap, BTreeSet};

/// The translator comment that allows a translation to equal the English.
const SAME_AS_ENGLISH: &str = "Same as English.";

/// An English sentence and its translation.
pub type Entry = (String, String);

/// Returns the entries of a PO file in their order, or a message for each error.
pub fn parse(bytes: &[u8]) -> Result<Vec<Entry>, Vec<String>> {
    let text =
        str::from_utf8(bytes).map_err(|_| vec!["the file is not UTF-8; save it as UTF-8".to_owned()])?;
    let text = normalize(text).map_err(|error| vec![error])?;
    let parse = |text: &str| {
        polib::po_file::parse_from_reader(text.as_bytes()).map_err(|error| vec![error.to_string()])
    };
    // polib silently replaces a duplicate, so it gets one entry at a time, after the header.
    let (header, body) = text.split_once("\n\n").unwrap_or((&text, ""));
    let (mut entries, mut errors, mut seen) = (Vec::new(), Vec::new(), BTreeSet::new());
    for entry in body.split("\n\n") {
        for message in parse(&format!("{header}\n\n{entry}"))?.messages() {
            let english = message.msgid().to_owned();
            match translation(message) {
                Err(error) => errors.push(format!("{english:?}: {error}")),
                Ok(_) if !seen.insert(english.clone()) => {
                    errors.push(format!("{english:?}: translated twice"))
                }
                Ok(translation) => entries.push((english, translation.to_owned())),
            }
        }
    }
    if errors.is_empty() { Ok(entries) } else { Err(errors) }
}

/// Trims the lines, drops obsolete entries, and separates entries by exactly one empty line.
///
/// Also rejects malformed lines, which polib would skip, truncate or panic on.
fn normalize(text: &str) -> Result<String, String> {
    let (mut normal, mut comments, mut in_translation) = (String::new(), String::new(), false);
    for (line, number) in text.trim_start_matches('\u{feff}').lines().map(str::trim).zip(1..) {
        if line.starts_with("#~") {
            comments.clear();
        } else if line.starts_with("# ") || line.starts_with("#, ") {
            comments.extend([line, "\n"]);
        } else if !line.is_empty() && !line.starts_with('#') {
            let (keyword, string) = line.split_at(line.find('"').unwrap_or(line.len()));
            let keyword = keyword.trim_end();
            let is_expected = match keyword {
                "msgid" => in_translation || normal.is_empty(),
                "msgstr" => !in_translation && !normal.is_empty(),
                other => other.is_empty() && !normal.is_empty(),
            };
            if !is_expected || !is_quoted(string) {
                return Err(format!(
                    r#"line {number}: expected msgid "…" and then msgstr "…", with \" for a quote inside"#
                ));
            }
            if keyword == "msgid" {
                normal.extend([if in_translation { "\n" } else { "" }, &comments]);
                comments.clear();
            }
            if !keyword.is_empty() {
                in_translation = keyword == "msgstr";
                normal.extend([keyword, " "]);
            }
            normal.extend([string, "\n"]);
        }
    }
    Ok(normal)
}

/// Returns whether `text` is exactly one string in quotes.
fn is_quoted(text: &str) -> bool {
    let unescaped = text.replace(r"\\", "").replace(r#"\""#, "");
    let inside = unescaped.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    inside.is_some_and(|inside| !inside.contains('"'))
}

/// Returns the translation of a message, or the reason why it cannot be used.
fn translation(message: &dyn MessageView) -> Result<&str, String> {
    let (english, translation) = (message.msgid(), message.msgstr().unwrap_or_default());
    let may_be_same = message.translator_comments().lines().any(|line| line == SAME_AS_ENGLISH);
    if translation.is_empty() {
        Err("not translated".to_owned())
    } else if message.is_fuzzy() {
        Err("marked as fuzzy; check the translation and remove the mark".to_owned())
    } else if translation == english && !may_be_same {
        Err(format!("equals the English; translate it, or add the comment \"# {SAME_AS_ENGLISH}\""))
    } else if translation != english && may_be_same {
        Err(format!("differs from the English; remove the comment \"# {SAME_AS_ENGLISH}\""))
    } else if placeholders(translation) != placeholders(english) {
        Err(format!(
            "has the placeholders {:?} instead of {:?}",
            placeholders(translation),
            placeholders(english)
        ))
    } else {
        Ok(translation)
    }
}

fn placeholders(sentence: &str) -> BTreeSet<&str> {
    // An unclosed brace yields the rest of the sentence, with the brace, and so matches no placeholder.
    let from_braces = sentence.match_indices('{').map(|(start, _)| &sentence[start..]);
    from_braces.map(|rest| rest.split_inclusive('}').next().unwrap_or(rest)).collect()
}

/// Returns the English sentences of all PO files, each once, in the order of their first appearance.
pub fn sentences<'a>(files: impl Iterator<Item = &'a [Entry]>) -> Vec<&'a str> {
    let mut seen = BTreeSet::new();
    files.flatten().map(|(english, _)| english.as_str()).filter(|english| seen.insert(*english)).collect()
}

/// Returns the translations in the order of `english`, or a message for each one that is missing.
pub fn ordered<'a>(entries: &'a [Entry], english: &[&str]) -> Result<Vec<&'a str>, Vec<String>> {
    let translations: BTreeMap<&str, &str> = entries.iter().map(|(from, to)| (&**from, &**to)).collect();
    let missing = english.iter().filter(|sentence| !translations.contains_key(*sentence));
    let errors: Vec<String> = missing.map(|sentence| format!("{sentence:?}: missing")).collect();
    if errors.is_empty() {
        Ok(english.iter().map(|sentence| translations[sentence]).collect())
    } else {
        Err(errors)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER: &str = "msgid \"\"\nmsgstr \"Language: de\\n\"\n\n";
    const BODY: &str =
        "msgid \"{a} of {b}\"\nmsgstr \"{b}: {a}\"\n\nmsgid \"Stop\"\nmsgstr \"\\\"Halt\\\"\"\n";

    fn parse_body(body: &str) -> Result<Vec<Entry>, Vec<String>> {
        parse(format!("{HEADER}{body}").as_bytes())
    }

    #[test]
    fn files_from_any_editor_give_the_same_entries() {
        let expected = [("{a} of {b}", "{b}: {a}"), ("Stop", "\"Halt\"")].map(|(a, b)| (a.into(), b.into()));
        let clean = format!("{HEADER}{BODY}");
        for text in [
            clean.clone(),
            format!("\u{feff}{}", clean.replace('\n', "\r\n")),
            clean.replace('\n', " \n  "),
            clean.replace("\n\n", "\n"),
            clean.replace("\n\n", "\n\n\n#\n#: src/a.rs\n\n"),
            clean.replace("{b}: ", "\"\n\"{b}: \"\n\""),
            clean.replace("\n\n", "\n\n#, fuzzy\n#~ msgid \"Old\"\n#~ msgstr \"Alt\"\n\n"),
        ] {
            assert_eq!(parse(text.as_bytes()), Ok(expected.to_vec()), "{text}");
        }
    }

    #[test]
    fn each_error_names_its_cause() {
        for (body, cause) in [
            (BODY.replace("{b}: {a}", "{b}"), "has the placeholders"),
            (BODY.replace("{b}: {a}", "{b}{a}{c}"), "has the placeholders"),
            (BODY.replace("{b}: {a}", "{b}: {a"), "has the placeholders"),
            (BODY.replace("{b}: {a}", ""), "not translated"),
            (BODY.replace("{b}: {a}", "{a} of {b}"), "equals the English"),
            (format!("# Same as English.\n{BODY}"), "differs from the English"),
            (format!("#, fuzzy\n{BODY}"), "fuzzy"),
            (format!("{BODY}\nmsgid \"Stop\"\nmsgstr \"Stopp\""), "translated twice"),
            (BODY.replace("{a}\"\n", "{a}。\n"), "line 5"),
            (BODY.replace("\\\"", "\""), "line 8"),
            (BODY.replace("msgstr \"{b}: {a}\"\n", ""), "line 6"),
        ] {
            let errors = parse_body(&body).expect_err(&body);
            assert!(errors.len() == 1 && errors[0].contains(cause), "{body}: {errors:?}");
        }
        assert!(parse(b"\xff\xfem\0").expect_err("UTF-16")[0].contains("UTF-8"));
    }

    #[test]
    fn placeholders_are_compared_as_sets() {
        let same_names = |one, other| placeholders(one) == placeholders(other);
        assert!(same_names("{a} and {b}", "{b}、{a}"));
        assert!(same_names("{a}: {b} of {a}", "{b}{a}"));
        assert!(same_names("none", "无"));
        assert!(!same_names("{a} and {b}", "{a}"));
        assert!(!same_names("{a}", "{a}和{b}"));
        assert!(!same_names("{a}", "{aa}"));
    }

    #[test]
    fn every_language_must_have_every_sentence() {
        let all = parse_body(BODY).expect("a valid file");
        let english = sentences([&all[1..], &all].into_iter());
        assert_eq!(ordered(&all, &english), Ok(vec!["\"Halt\"", "{b}: {a}"]));
        assert_eq!(ordered(&all[1..], &english), Err(vec!["\"{a} of {b}\": missing".to_owned()]));
    }
}
