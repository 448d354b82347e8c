use super::*;
use crate::share::{Gathering, View};
use raftglass_raft::ServerId;
use raftglass_sim::{ENGINE, Place, Setup, World};

fn text() -> String {
    let mut world = World::new(Setup::new(7, 3)).unwrap();
    world.advance_to(raftglass_sim::Micros::from_millis(500));
    let server = ServerId::new(1).unwrap();
    world.act(raftglass_sim::Action::Crash { server }).unwrap();
    let mut gathering = Gathering::new(("", &world), [], Some(Place::of(&world)), View::default()).unwrap();
    assert!(gathering.advance(u64::MAX).unwrap());
    for_link(&gathering.into_run())
}

fn opened(text: &str) -> Result<SharedRun, ShareError> {
    from_fragment(&pack(text)).expect("it speaks of a run")
}

#[test]
fn a_text_is_packed_and_read_again() {
    let text = text();
    assert_eq!(unpack(pack(&text).strip_prefix(NAME).unwrap()), Ok(text.clone()));
    assert_eq!(for_link(&opened(&text).unwrap()), text);
}

#[test]
fn what_is_no_run_is_not_looked_at_and_what_is_no_link_is_told() {
    for other in ["", "#", "#other=1", "#main", "#prune=1.AAAA", "#running"] {
        assert_eq!(from_fragment(other), None, "{other}");
    }
    for nothing in ["#r", "#run", "run%3D", "run=", "run=1", "#run=one.AAAA", "run=.AAAA", "run=0.AAAA"] {
        assert_eq!(from_fragment(nothing), Some(Err(ShareError::NotALink)), "{nothing}");
    }
    assert_eq!(from_fragment("run=2.what-ever"), Some(Err(ShareError::Newer { version: 2 })));
    let newer = text().replace("engine=1 ", &format!("engine={} ", ENGINE + 1));
    assert_eq!(opened(&newer), Err(ShareError::NewerEngine { engine: ENGINE + 1 }));
}

#[test]
fn a_link_that_was_cut_is_told_wherever_it_was_cut() {
    let link = pack(&text());
    let whole = link.len();
    for length in NAME.len() + 2..whole {
        let error = from_fragment(&link[..length]).unwrap().unwrap_err();
        assert!(
            matches!(error, ShareError::CutShort { found, expected } if found < expected),
            "{length}: {error:?}"
        );
    }
}

#[test]
fn a_link_that_was_changed_is_told_wherever_it_was_changed() {
    let link = pack(&text());
    // The length and the checksum come first, and say something else when they are changed.
    for place in NAME.len() + 10..link.len() - 1 {
        let other = if &link[place..=place] == "A" { "B" } else { "A" };
        let changed = format!("{}{other}{}", &link[..place], &link[place + 1..]);
        assert_eq!(from_fragment(&changed), Some(Err(ShareError::Damaged)), "at {place}");
    }
}

/// As an address holds it: all but letters, digits and a few signs.
fn encoded(text: &str) -> String {
    let kept = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte);
    text.bytes()
        .map(|byte| if kept(byte) { char::from(byte).into() } else { format!("%{byte:02X}") })
        .collect()
}

/// The link with something between its letters, every so many.
fn broken(link: &str, every: usize, between: &str) -> String {
    let letters: Vec<char> = link.chars().collect();
    letters.chunks(every).map(String::from_iter).collect::<Vec<_>>().join(between)
}

/// What programs make of an address with this fragment.
fn as_people_get_it(fragment: &str) -> Vec<String> {
    let address = format!("https://raftglass.example/page/#{fragment}");
    let (once, twice) = (encoded(fragment), encoded(&encoded(fragment)));
    let whole = encoded(&address);
    let behind = [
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
        behind.iter().chain(&followed).map(|more| format!("{fragment}{more}")).collect();
    all.extend([
        once.clone(),
        twice.clone(),
        encoded(&twice),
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
        format!("“{address}”"),
        format!("<{address}>"),
        format!("see {address}."),
        format!("#run={address}"),
    ]);
    all.push(format!(
        "https://eur01.safelinks.protection.outlook.com/?url={whole}&data=05%7C01%7C&reserved=0"
    ));
    all.push(format!("https://www.google.com/url?q={whole}&sa=D&source=editors&ust=17&usg=AOvVaw0"));
    all.push(format!("https://urldefense.com/v3/__https://raftglass.example/page/*{fragment}__;Iw!!AbC$"));
    for between in ["\n", "\r\n", " ", "\u{ad}", "%C2%AD", "\u{200b}", "\n> ", "\r\n> > ", "%0A", "+"] {
        all.push(format!("#run=1.{}", broken(fragment.strip_prefix("run=1.").unwrap(), 60, between)));
    }
    // Quoted-printable: https://www.rfc-editor.org/rfc/rfc2045#section-6.7
    for every in [7, 29, 75] {
        all.push(broken(&address, every, "=\r\n").replace("run=1", "run=3D1"));
    }
    all
}

#[test]
fn a_link_opens_as_mail_and_chat_programs_leave_it() {
    let text = text();
    let run = opened(&text).unwrap();
    for got in as_people_get_it(&pack(&text)) {
        assert_eq!(from_fragment(&got), Some(Ok(run.clone())), "{got}");
    }
}

/// Two hyphens are made one dash by those who think of letters.
#[test]
fn dashes_are_hyphens_again() {
    // Some run has two hyphens in its link, and another has one by itself.
    let mut seen = (false, false);
    for number in 0..2_000 {
        let text = format!("{}//: weather {number}\n", text().lines().next().unwrap().to_owned() + "\n");
        let link = pack(&text);
        let (two, one) = (link.contains("--"), link.contains('-') && !link.contains("--"));
        let changed = if two { link.replace("--", "—") } else { link.replace('-', "\u{2011}") };
        if two || one {
            assert_eq!(from_fragment(&changed), Some(opened(&text)), "{changed}");
        }
        seen = (seen.0 || two, seen.1 || one);
    }
    assert_eq!(seen, (true, true));
}

#[test]
fn what_is_missing_of_a_cut_link_is_told_whatever_stands_behind_it() {
    let link = pack(&text());
    let cut = &link[..link.len() - 20];
    let error = from_fragment(cut).unwrap().unwrap_err();
    assert!(matches!(error, ShareError::CutShort { .. }), "{error:?}");
    for behind in ["…", "...", " [...]", "&fbclid=IwAR0abcDEF0123456789", ") and so on, as we said before"]
    {
        assert_eq!(from_fragment(&format!("{cut}{behind}")), Some(Err(error.clone())), "{behind}");
    }
}

#[test]
fn what_is_too_large_is_not_read() {
    let long = format!("{NAME}1.{}", "A".repeat(LONGEST_LINK));
    assert_eq!(from_fragment(&long), Some(Err(ShareError::TooLarge)));
    let bomb = "\n".repeat(LONGEST_FILE + 1);
    assert!(pack(&bomb).len() < 10_000);
    assert_eq!(opened(&bomb), Err(ShareError::TooLarge));
}

#[test]
fn a_script_that_is_not_here_or_not_the_same_is_told() {
    let based = |id: &str, hash: u64| format!("//: based on {id} {hash:016x} engine 1 after 2\n");
    let figure = crate::share::Shipped::find("figure_8").unwrap();
    let run = opened(&based(figure.id, figure.hash)).unwrap();
    assert_eq!(run.actions(), 2);
    assert_eq!(run.setup, figure.script().unwrap().setup());
    assert_eq!(opened(&based("figure_9", 1)), Err(ShareError::UnknownScript { id: "figure_9".into() }));
    assert_eq!(
        opened(&based(figure.id, figure.hash + 1)),
        Err(ShareError::OtherScript { id: "figure_8".into() })
    );
}

#[test]
fn a_line_that_says_nothing_is_told() {
    assert!(matches!(opened(""), Err(ShareError::NoSetup)));
    let wrong = opened(&format!("{}\n5 5 crush S1", text().lines().next().unwrap()));
    assert!(matches!(wrong, Err(ShareError::Line(error)) if error.line == 2));
    let wrong = opened(&format!("{}//: ends tomorrow", text()));
    assert!(matches!(wrong, Err(ShareError::Note { .. })));
    let unknown = format!("{}//: weather fine\n", text());
    assert_eq!(opened(&unknown), opened(&text()));
}
