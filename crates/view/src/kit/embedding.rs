//! The embed code for a course page: the choices in the dialog, and the HTML that they produce.

use raftglass_embed::{Options, Parameter, Persist, ScriptSource};
use raftglass_script::script::{Script, print_setup};
use raftglass_sim::{Micros, Setup, World};
use raftglass_text::markup;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum EmbeddedContent {
    /// A new cluster with the same setup.
    #[default]
    Cluster,
    /// This run, from its current time.
    Run,
    /// The script that has made this run, from its beginning, with its notes and questions.
    Script,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Form {
    /// An `<iframe>`, which every host accepts.
    #[default]
    Frame,
    /// The custom element of `embed.js`.
    Element,
    Link,
}

/// The page's addresses and title.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Site {
    /// The page, without query and fragment.
    pub page: String,
    /// The URL of `embed.js`.
    pub element: String,
    /// The iframe's title, and the text of the fallback link.
    pub title: String,
}

/// The run to embed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Source {
    setup: Setup,
    record: Rc<str>,
    at: Micros,
    script: Option<ScriptSource>,
}

impl Source {
    #[must_use]
    pub fn of(world: &World) -> Source {
        let record = Script::of(world.record()).to_string().into();
        Source { setup: world.setup().clone(), record, at: world.now(), script: None }
    }

    /// Adds the script that has produced the run.
    #[must_use]
    pub fn made_by(self, script: Option<ScriptSource>) -> Source {
        Source { script, ..self }
    }

    #[must_use]
    pub fn has_script(&self) -> bool {
        self.script.is_some()
    }

    /// Sets the options for a new cluster: size and seed if the rest is default, else the setup as a script.
    fn cluster(&self, options: &mut Options) {
        if self.setup == Setup::new(self.setup.seed, self.setup.servers) {
            (options.servers, options.seed) = (Some(self.setup.servers), Some(self.setup.seed));
        } else {
            options.script = Some(ScriptSource::Text(print_setup(&self.setup)));
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Embedding {
    pub source: Rc<Source>,
    pub what: EmbeddedContent,
    /// Speed, autoplay, panels, hidden parts, theme, language and persistence.
    pub options: Options,
    /// In CSS pixels; `None` for 100 %.
    pub width: Option<u32>,
    pub height: u32,
    pub form: Form,
}

impl Embedding {
    /// The minimum and maximum of width and height, in CSS pixels.
    pub const SIDE: (u32, u32) = (160, 4_000);
    /// The height that course pages have a slot for.
    pub const HEIGHT: u32 = 580;

    /// The defaults: the run's script if it has one, else a new cluster.
    #[must_use]
    pub fn new(source: Source, options: Options) -> Embedding {
        let form = Form::default();
        let what = if source.has_script() { EmbeddedContent::Script } else { EmbeddedContent::default() };
        Embedding { source: Rc::new(source), what, options, width: None, height: Self::HEIGHT, form }
    }

    /// All options of the iframe.
    #[must_use]
    pub fn frame(&self) -> Options {
        let mut options = Options { embed: true, ..self.options.clone() };
        let record = || ScriptSource::Text(self.source.record.to_string());
        match self.what {
            EmbeddedContent::Cluster => self.source.cluster(&mut options),
            EmbeddedContent::Run => (options.script, options.at) = (Some(record()), Some(self.source.at)),
            EmbeddedContent::Script => {
                options.script = Some(self.source.script.clone().unwrap_or_else(record))
            }
        }
        options.persist.take_if(|persist| *persist == Persist::None);
        options
    }

    /// The options of the preview, which stores nothing.
    #[must_use]
    pub fn preview(&self) -> Options {
        Options { persist: None, id: None, ..self.frame() }
    }

    #[must_use]
    pub fn code(&self, site: &Site) -> String {
        match self.form {
            Form::Frame => self.frame_code(site),
            Form::Element => self.element_code(site),
            Form::Link => self.link(site),
        }
    }

    /// A link opens the whole page, so the options that only an iframe has are dropped.
    fn link(&self, site: &Site) -> String {
        let frame = self.frame();
        let whole = Options { embed: false, hide: Default::default(), persist: None, id: None, ..frame };
        format!("{}?{whole}", site.page)
    }

    fn frame_code(&self, site: &Site) -> String {
        let width = self.width.map_or("100%".to_owned(), |width| width.to_string());
        format!(
            "<iframe src=\"{}\" width=\"{width}\" height=\"{}\" title=\"{}\" loading=\"lazy\" \
             allow=\"clipboard-write; fullscreen\"></iframe>",
            escaped(&format!("{}?{}", site.page, self.frame())),
            self.height,
            escaped(&site.title),
        )
    }

    fn element_code(&self, site: &Site) -> String {
        let options = self.frame();
        let script = options.value(Parameter::Script);
        // Inside of a script element nothing can be escaped, and these would end it.
        let inside = script.filter(|script| !script.contains("</") && !script.contains("<!--"));
        let attribute = |parameter: Parameter| match parameter {
            Parameter::Embed => None,
            Parameter::Script if inside.is_some() => None,
            other => options.value(other).map(|value| match value.as_str() {
                "" => format!(" {}", other.name()),
                value => format!(" {}=\"{}\"", other.name(), escaped(value)),
            }),
        };
        let attributes: String = Parameter::EVERY.into_iter().filter_map(attribute).collect();
        let child =
            |script: &String| format!("  <script type=\"text/raft\">\n{}\n  </script>\n", script.trim_end());
        format!(
            "<script type=\"module\" src=\"{}\"></script>\n\
             <raft-glass{attributes} height=\"{}\">\n{}  <a href=\"{}\">{}</a>\n</raft-glass>",
            escaped(&site.element),
            self.height,
            inside.as_ref().map(child).unwrap_or_default(),
            escaped(&self.link(site)),
            escaped(&site.title),
        )
    }
}

/// Escapes HTML, and line breaks too, so that an attribute stays on one line.
fn escaped(text: &str) -> String {
    markup::escaped(text).replace('\n', "&#10;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_embed::parse;
    use raftglass_script::script::run;

    fn site() -> Site {
        let page = "https://host/raft/".to_owned();
        Site { element: format!("{page}embed.js"), page, title: "Raft: a “cluster” & more".to_owned() }
    }

    fn embedding(script: &str) -> Embedding {
        let world = run(&Script::parse(script).unwrap()).unwrap();
        Embedding::new(Source::of(&world), Options { paused: true, ..Options::default() })
    }

    const RUN: &str = "raftglass servers=3 seed=4\nelect S2\npropose S2 \"set x </script>&\"\nwait 100ms";

    /// The query of the first address in a code, as the browser reads it.
    fn query(code: &str) -> Options {
        let address = code.split(['"', ' ']).find(|word| word.contains('?')).unwrap();
        let address =
            address.replace("&amp;", "&").replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">");
        let (options, problems) = parse(address.split_once('?').unwrap().1);
        assert_eq!(problems, []);
        options
    }

    #[test]
    fn a_frame_of_a_plain_cluster_is_one_legible_line() {
        let code = embedding("raftglass servers=3 seed=4").code(&site());
        assert_eq!(
            code,
            "<iframe src=\"https://host/raft/?servers=3&amp;seed=4&amp;paused&amp;embed\" width=\"100%\" height=\"580\" \
             title=\"Raft: a “cluster” &amp; more\" loading=\"lazy\" allow=\"clipboard-write; fullscreen\"></iframe>"
        );
    }

    #[test]
    fn every_form_asks_for_what_was_chosen() {
        let mut embedding = embedding(RUN);
        embedding.what = EmbeddedContent::Run;
        embedding.options = Options { id: raftglass_run::RunId::new("x"), ..embedding.options };
        embedding.options.persist = Some(Persist::Named);
        embedding.options.hide = "head".parse().unwrap();
        assert_eq!(query(&embedding.code(&site())), embedding.frame());
        assert_eq!(embedding.preview(), Options { persist: None, id: None, ..embedding.frame() });
        embedding.form = Form::Link;
        let link = query(&embedding.code(&site()));
        assert_eq!((link.script, link.at), (embedding.frame().script, embedding.frame().at));
        assert_eq!((link.embed, link.persist, link.id), (false, None, None));
    }

    /// Whoever opens it comes to the same place of the same run.
    #[test]
    fn a_run_is_its_record_up_to_where_it_is() {
        let mut embedding = embedding(RUN);
        embedding.what = EmbeddedContent::Run;
        let options = embedding.frame();
        let Some(ScriptSource::Text(text)) = &options.script else { panic!("{options:?}") };
        let world = run(&Script::parse(text).unwrap()).unwrap();
        let mut there = run(&Script::parse(RUN).unwrap()).unwrap();
        assert_eq!(options.at, Some(there.now()));
        there.advance_to(world.now().max(there.now()));
        assert_eq!(world.setup(), there.setup());
        assert_eq!(world.record().actions().len(), there.record().actions().len());
    }

    #[test]
    fn a_script_is_embedded_with_its_notes_and_questions() {
        let text = "raftglass servers=3 seed=4\n> Look at S2.\nelect S2\n? Who leads?\n+ S2\n- S1\n";
        let script = Script::parse(text).unwrap();
        let made_by = ScriptSource::Text(script.to_string());
        let source = Source::of(&run(&script).unwrap()).made_by(Some(made_by.clone()));
        let options = Embedding::new(source, Options::default()).frame();
        assert_eq!((options.script, options.at), (Some(made_by), None));
    }

    #[test]
    fn a_lesson_of_the_page_is_embedded_by_its_name() {
        let world = run(&Script::parse(RUN).unwrap()).unwrap();
        let lesson = ScriptSource::Url("lessons/figure-8.raft".to_owned());
        let mut embedding = Embedding::new(Source::of(&world).made_by(Some(lesson)), Options::default());
        assert!(embedding.code(&site()).contains("https://host/raft/?lesson=figure-8&amp;embed\""));
        embedding.form = Form::Element;
        let code = embedding.code(&site());
        assert!(code.contains("<raft-glass lesson=\"figure-8\" height=\"580\">"), "{code}");
        assert!(!code.contains("text/raft"), "{code}");
    }

    #[test]
    fn a_cluster_with_settings_of_its_own_keeps_them() {
        let options = embedding("raftglass servers=3 seed=4 heartbeat=20ms").frame();
        let Some(ScriptSource::Text(text)) = options.script else { panic!("no script") };
        assert!(text.contains("heartbeat=20ms"), "{text}");
        assert_eq!((options.servers, options.at), (None, None));
    }

    #[test]
    fn the_elements_script_stands_in_it_unless_that_would_end_it() {
        let mut plain = embedding("raftglass servers=3 seed=4\nelect S2");
        (plain.what, plain.form) = (EmbeddedContent::Run, Form::Element);
        let code = plain.code(&site());
        assert!(code.contains("<script type=\"text/raft\">\nraftglass engine=1 seed=4 servers=3"), "{code}");
        assert!(code.contains(" paused height=\"580\">") && !code.contains("script=\""), "{code}");

        let mut hostile = embedding(RUN);
        (hostile.what, hostile.form) = (EmbeddedContent::Run, Form::Element);
        let code = hostile.code(&site());
        assert!(code.contains(" script=\"raftglass"), "{code}");
        assert_eq!(code.matches("</script>").count(), 1, "{code}");
    }
}
