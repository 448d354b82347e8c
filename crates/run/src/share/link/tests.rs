use super::*;
use crate::share::{Export, View};
use raftglass_raft::ServerId;
use raftglass_sim::{ENGINE, Place, Setup, World};

fn sample_text() -> String {
    let mut world = World::new(Setup::new(7, 3)).unwrap();
    world.advance_to(raftglass_sim::Micros::from_millis(500));
    let server = ServerId::new(1).unwrap();
    world.act(raftglass_sim::Action::Crash { server }).unwrap();
    let mut export = Export::new(("", &world), [], Some(Place::of(&world)), View::default()).unwrap();
    assert!(export.advance(u64::MAX).unwrap());
    to_link_text(&export.into_run())
}

fn pack_and_decode(text: &str) -> Result<SharedRun, ShareError> {
    from_fragment(&pack(text)).expect("the fragment has a run parameter")
}

#[test]
fn pack_round_trips() {
    let text = sample_text();
    assert_eq!(unpack(pack(&text).strip_prefix(RUN_PREFIX).unwrap()), Ok(text.clone()));
    assert_eq!(to_link_text(&pack_and_decode(&text).unwrap()), text);
}

#[test]
fn ignores_other_fragments_and_rejects_invalid_versions() {
    for other in ["", "#", "#other=1", "#main", "#prune=1.AAAA", "#running"] {
        assert_eq!(from_fragment(other), None, "{other}");
    }
    for invalid in ["#r", "#run", "run%3D", "run=", "run=1", "#run=one.AAAA", "run=.AAAA", "run=0.AAAA"] {
        assert_eq!(from_fragment(invalid), Some(Err(ShareError::NotALink)), "{invalid}");
    }
    assert_eq!(from_fragment("run=2.what-ever"), Some(Err(ShareError::Newer { version: 2 })));
    let newer = sample_text().replace("engine=1 ", &format!("engine={} ", ENGINE + 1));
    assert_eq!(pack_and_decode(&newer), Err(ShareError::NewerEngine { engine: ENGINE + 1 }));
}

#[test]
fn detects_truncation_at_any_position() {
    let link = pack(&sample_text());
    let whole = link.len();
    for length in RUN_PREFIX.len() + 2..whole {
        let error = from_fragment(&link[..length]).unwrap().unwrap_err();
        assert!(
            matches!(error, ShareError::CutShort { found, expected } if found < expected),
            "{length}: {error:?}"
        );
    }
}

#[test]
fn detects_corruption_at_any_position() {
    let link = pack(&sample_text());
    // Skip the length and checksum at the start, where a change can cause a different error.
    for index in RUN_PREFIX.len() + 10..link.len() - 1 {
        let other = if &link[index..=index] == "A" { "B" } else { "A" };
        let changed = format!("{}{other}{}", &link[..index], &link[index + 1..]);
        assert_eq!(from_fragment(&changed), Some(Err(ShareError::Damaged)), "at {index}");
    }
}

/// Percent-encodes all but the unreserved URL characters.
fn percent_encode(text: &str) -> String {
    let kept = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte);
    text.bytes()
        .map(|byte| if kept(byte) { char::from(byte).into() } else { format!("%{byte:02X}") })
        .collect()
}

/// Inserts `between` after every `every` characters of `link`.
fn wrap(link: &str, every: usize, between: &str) -> String {
    let chars: Vec<char> = link.chars().collect();
    chars.chunks(every).map(String::from_iter).collect::<Vec<_>>().join(between)
}

/// Returns mangled variants of a link, as produced by mail and chat programs.
fn mangled_links(fragment: &str) -> Vec<String> {
    let url = format!("https://raftglass.example/page/#{fragment}");
    let (once, twice) = (percent_encode(fragment), percent_encode(&percent_encode(fragment)));
    let whole = percent_encode(&url);
    let suffixes = [
        "", ")", ").", ".", ",", "!", "?", ";", ">", "\"", "”", "»", "]", "*", "**", "_", "-", "/", "…",
        "。", "）", " ", "%20", "\n",
    ];
    let followed = [
        "?utm_source=mail&utm_medium=chat",
        "&fbclid=IwAR0abcDEF",
        "&amp;fbclid=IwAR0",
        "%26fbclid%3DIwAR0",
        " and then S1 crashes",
        "AAAA",
        "\u{200b}",
        "&run=1.AAAA",
        "#main",
        ":~:text=leader",
        "](https://raftglass.example)",
    ];
    let mut all: Vec<String> =
        suffixes.iter().chain(&followed).map(|more| format!("{fragment}{more}")).collect();
    all.extend([
        once.clone(),
        twice.clone(),
        percent_encode(&twice),
        format!("#{once}"),
        format!("%23{once}"),
        format!("{once})."),
    ]);
    all.extend([
        fragment.replacen("run", "RUN", 1),
        fragment.replacen("run", "Run", 1),
        format!(" {fragment}"),
        format!("/{fragment}"),
    ]);
    all.extend([
        format!("utm_source=mail&{fragment}"),
        format!("“{url}”"),
        format!("<{url}>"),
        format!("see {url}."),
        format!("#run={url}"),
    ]);
    all.push(format!(
        "https://eur01.safelinks.protection.outlook.com/?url={whole}&data=05%7C01%7C&reserved=0"
    ));
    all.push(format!("https://www.google.com/url?q={whole}&sa=D&source=editors&ust=17&usg=AOvVaw0"));
    all.push(format!("https://urldefense.com/v3/__https://raftglass.example/page/*{fragment}__;Iw!!AbC$"));
    for between in ["\n", "\r\n", " ", "\u{ad}", "%C2%AD", "\u{200b}", "\n> ", "\r\n> > ", "%0A", "+"] {
        all.push(format!("#run=1.{}", wrap(fragment.strip_prefix("run=1.").unwrap(), 60, between)));
    }
    // Quoted-printable: https://www.rfc-editor.org/rfc/rfc2045#section-6.7
    for every in [7, 29, 75] {
        all.push(wrap(&url, every, "=\r\n").replace("run=1", "run=3D1"));
    }
    all
}

#[test]
fn opens_links_mangled_by_mail_and_chat_programs() {
    let text = sample_text();
    let run = pack_and_decode(&text).unwrap();
    for mangled in mangled_links(&pack(&text)) {
        assert_eq!(from_fragment(&mangled), Some(Ok(run.clone())), "{mangled}");
    }
}

/// Word processors replace two hyphens with a dash, and one hyphen with a non-breaking hyphen.
#[test]
fn converts_dashes_back_to_hyphens() {
    // Try many texts, to cover links with a double hyphen and links with only single hyphens.
    let mut seen = (false, false);
    let header = sample_text().lines().next().unwrap().to_owned();
    for number in 0..2_000 {
        let text = format!("{header}\n//: weather {number}\n");
        let link = pack(&text);
        let (two, one) = (link.contains("--"), link.contains('-') && !link.contains("--"));
        let changed = if two { link.replace("--", "—") } else { link.replace('-', "\u{2011}") };
        if two || one {
            assert_eq!(from_fragment(&changed), Some(pack_and_decode(&text)), "{changed}");
        }
        seen = (seen.0 || two, seen.1 || one);
    }
    assert_eq!(seen, (true, true));
}

#[test]
fn detects_truncation_despite_trailing_text() {
    let link = pack(&sample_text());
    let cut = &link[..link.len() - 20];
    let error = from_fragment(cut).unwrap().unwrap_err();
    assert!(matches!(error, ShareError::CutShort { .. }), "{error:?}");
    for suffix in ["…", "...", " [...]", "&fbclid=IwAR0abcDEF0123456789", ") and so on, as we said before"]
    {
        assert_eq!(from_fragment(&format!("{cut}{suffix}")), Some(Err(error.clone())), "{suffix}");
    }
}

#[test]
fn rejects_oversized_links() {
    let long = format!("{RUN_PREFIX}1.{}", "A".repeat(MAX_LINK_BYTES));
    assert_eq!(from_fragment(&long), Some(Err(ShareError::TooLarge)));
    let bomb = "\n".repeat(MAX_FILE_BYTES + 1);
    assert!(pack(&bomb).len() < 10_000);
    assert_eq!(pack_and_decode(&bomb), Err(ShareError::TooLarge));
}

#[test]
fn rejects_unknown_or_changed_base_script() {
    let based = |id: &str, hash: u64| format!("//: based on {id} {hash:016x} engine 1 after 2\n");
    let figure = crate::share::Shipped::find("figure_8").unwrap();
    let run = pack_and_decode(&based(figure.id, figure.hash)).unwrap();
    assert_eq!(run.actions(), 2);
    assert_eq!(run.setup, figure.script().unwrap().setup());
    assert_eq!(
        pack_and_decode(&based("figure_9", 1)),
        Err(ShareError::UnknownScript { id: "figure_9".into() })
    );
    assert_eq!(
        pack_and_decode(&based(figure.id, figure.hash + 1)),
        Err(ShareError::OtherScript { id: "figure_8".into() })
    );
}

#[test]
fn rejects_invalid_lines_and_ignores_unknown_directives() {
    assert!(matches!(pack_and_decode(""), Err(ShareError::NoSetup)));
    let wrong = pack_and_decode(&format!("{}\n5 5 crush S1", sample_text().lines().next().unwrap()));
    assert!(matches!(wrong, Err(ShareError::Line(error)) if error.line == 2));
    let wrong = pack_and_decode(&format!("{}//: ends tomorrow", sample_text()));
    assert!(matches!(wrong, Err(ShareError::Note { .. })));
    let unknown = format!("{}//: weather fine\n", sample_text());
    assert_eq!(pack_and_decode(&unknown), pack_and_decode(&sample_text()));
}
