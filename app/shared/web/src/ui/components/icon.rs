//! Icons from Lucide, which `make icons` copies into `public/icons/vendor`. They are decorative: the text beside an
//! icon says the same.

use std::sync::OnceLock;

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

/// Declares each icon with the name of its file.
macro_rules! icons {
    ($($name:ident = $file:literal;)+) => {
        /// An icon that is compiled into the binary.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum IconName {
            $(#[doc = concat!("Lucide's `", $file, "`.")] $name,)+
        }

        impl IconName {
            /// Returns the icon as an inline `<svg>` element. The stylesheet sets its size and stroke.
            fn markup(self) -> &'static str {
                match self {
                    $(Self::$name => {
                        const FILE: &str = include_str!(concat!("../../../../../../public/icons/vendor/", $file, ".svg"));
                        static MARKUP: OnceLock<String> = OnceLock::new();
                        MARKUP.get_or_init(|| inline(FILE))
                    })+
                }
            }
        }
    };
}

icons! {
    Alert = "circle-alert";
    ArrowDown = "arrow-down";
    ArrowLeft = "arrow-left";
    ArrowRight = "arrow-right";
    ArrowUp = "arrow-up";
    ArrowUpRight = "arrow-up-right";
    Ban = "ban";
    BookUser = "book-user";
    Chart = "chart-column";
    Check = "check";
    ChevronDown = "chevron-down";
    ChevronRight = "chevron-right";
    ChevronsUpDown = "chevrons-up-down";
    Clock = "clock";
    Close = "x";
    Code = "code-xml";
    Copy = "copy";
    Database = "database";
    Download = "download";
    Ellipsis = "ellipsis";
    Eye = "eye";
    FileText = "file-text";
    Globe = "globe";
    Grid = "layout-grid";
    Key = "key";
    Laptop = "laptop";
    LifeBuoy = "life-buoy";
    Lock = "lock";
    LogIn = "log-in";
    Mail = "mail";
    Menu = "menu";
    More = "ellipsis-vertical";
    Note = "sticky-note";
    Offline = "wifi-off";
    Pencil = "pencil";
    Pin = "pin";
    Plus = "plus";
    Printer = "printer";
    QrCode = "qr-code";
    Refresh = "refresh-cw";
    Rotate = "rotate-cw";
    Search = "search";
    ShieldCheck = "shield-check";
    Sliders = "settings-2";
    Smartphone = "smartphone";
    Tag = "tag";
    Terminal = "square-terminal";
    Token = "rectangle-ellipsis";
    Trash = "trash-2";
    Undo = "undo-2";
    Upload = "upload";
    Usb = "usb";
    User = "user";
    Users = "users";
    Warning = "triangle-alert";
}

fn inline(file: &str) -> String {
    let shapes: String = file.lines().map(str::trim).filter(|line| line.ends_with("/>")).collect();
    format!(r#"<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">{shapes}</svg>"#)
}

/// An inline SVG icon. It is decorative, so it needs a text beside it.
#[component]
pub fn Icon(
    /// The icon to draw.
    name: IconName,
) -> impl IntoView {
    InertElement::new(name.markup()).into_any()
}

/// An icon on a tinted square.
#[component]
pub fn Emblem(
    /// The icon to draw.
    icon: IconName,
) -> impl IntoView {
    view! { <span class="emblem"><Icon name=icon /></span> }
}

/// The meaning of a colour, such as success or failure. Colour is never used alone, but always together with a word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// A plain fact.
    #[default]
    Neutral,
    /// Something works or is complete.
    Positive,
    /// Something needs attention.
    Warning,
    /// Something has failed or is blocked.
    Negative,
}

impl Tone {
    /// Returns the default icon for this tone.
    pub const fn icon(self) -> IconName {
        match self {
            Self::Neutral => IconName::Alert,
            Self::Positive => IconName::Check,
            Self::Warning => IconName::Warning,
            Self::Negative => IconName::Ban,
        }
    }

    /// Returns the CSS classes for an element in this tone: `class` followed by the tone's own class, as in
    /// `pill warning`.
    pub fn class(self, class: &str) -> String {
        match self {
            Self::Neutral => class.to_owned(),
            Self::Positive => format!("{class} positive"),
            Self::Warning => format!("{class} warning"),
            Self::Negative => format!("{class} negative"),
        }
    }
}

/// A small coloured label of a word or two, which shows the status of the item beside it.
#[component]
pub fn Badge(
    /// The text, which must make sense without the colour.
    #[prop(into)]
    text: String,
    /// The colour, by default neutral.
    #[prop(optional)]
    tone: Tone,
) -> impl IntoView {
    view! { <span class=tone.class("pill")>{text}</span> }
}

/// Renders a button's label, after its icon if it has one.
pub(super) fn with_icon(icon: Option<IconName>, label: String) -> AnyView {
    (icon.map(|name| view! { <Icon name /> }), label).into_any()
}
