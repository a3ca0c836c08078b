//! Icons from Lucide, which `make icons` copies into `public/icons/vendor`. They are decorative: the text beside an
//! icon says the same.

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

macro_rules! lucide {
    ($name:literal) => {
        include_str!(concat!("../../../../../public/icons/vendor/", $name, ".svg"))
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IconName {
    Alert,
    ArrowDown,
    ArrowLeft,
    ArrowRight,
    ArrowUp,
    ArrowUpRight,
    Ban,
    BookUser,
    Chart,
    Check,
    ChevronDown,
    ChevronRight,
    ChevronsUpDown,
    Clock,
    Close,
    Code,
    Copy,
    Database,
    Download,
    Ellipsis,
    FileText,
    Globe,
    Grid,
    Key,
    Laptop,
    LifeBuoy,
    Lock,
    LogIn,
    Mail,
    Menu,
    Plus,
    Search,
    ShieldCheck,
    Sliders,
    Smartphone,
    Terminal,
    Token,
    Upload,
    Usb,
    User,
    Users,
    Warning,
}

impl IconName {
    const fn file(self) -> &'static str {
        match self {
            Self::Alert => lucide!("circle-alert"),
            Self::ArrowDown => lucide!("arrow-down"),
            Self::ArrowLeft => lucide!("arrow-left"),
            Self::ArrowRight => lucide!("arrow-right"),
            Self::ArrowUp => lucide!("arrow-up"),
            Self::ArrowUpRight => lucide!("arrow-up-right"),
            Self::Ban => lucide!("ban"),
            Self::BookUser => lucide!("book-user"),
            Self::Chart => lucide!("chart-column"),
            Self::Check => lucide!("check"),
            Self::ChevronDown => lucide!("chevron-down"),
            Self::ChevronRight => lucide!("chevron-right"),
            Self::ChevronsUpDown => lucide!("chevrons-up-down"),
            Self::Clock => lucide!("clock"),
            Self::Close => lucide!("x"),
            Self::Code => lucide!("code-xml"),
            Self::Copy => lucide!("copy"),
            Self::Database => lucide!("database"),
            Self::Download => lucide!("download"),
            Self::Ellipsis => lucide!("ellipsis"),
            Self::FileText => lucide!("file-text"),
            Self::Globe => lucide!("globe"),
            Self::Grid => lucide!("layout-grid"),
            Self::Key => lucide!("key"),
            Self::Laptop => lucide!("laptop"),
            Self::LifeBuoy => lucide!("life-buoy"),
            Self::Lock => lucide!("lock"),
            Self::LogIn => lucide!("log-in"),
            Self::Mail => lucide!("mail"),
            Self::Menu => lucide!("menu"),
            Self::Plus => lucide!("plus"),
            Self::Search => lucide!("search"),
            Self::ShieldCheck => lucide!("shield-check"),
            Self::Sliders => lucide!("settings-2"),
            Self::Smartphone => lucide!("smartphone"),
            Self::Terminal => lucide!("square-terminal"),
            Self::Token => lucide!("rectangle-ellipsis"),
            Self::Upload => lucide!("upload"),
            Self::Usb => lucide!("usb"),
            Self::User => lucide!("user"),
            Self::Users => lucide!("users"),
            Self::Warning => lucide!("triangle-alert"),
        }
    }

    /// Returns the icon as an inline `<svg>` element. The stylesheet sets its size and stroke.
    pub fn markup(self) -> String {
        let shapes: String = self.file().lines().map(str::trim).filter(|line| line.ends_with("/>")).collect();
        format!(r#"<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">{shapes}</svg>"#)
    }
}

#[component]
pub fn Icon(name: IconName) -> impl IntoView {
    InertElement::new(name.markup()).into_any()
}

/// An icon on a tinted square.
#[component]
pub fn Emblem(icon: IconName) -> impl IntoView {
    view! { <span class="emblem"><Icon name=icon /></span> }
}

/// What a colour means. It always comes with a word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Neutral,
    Positive,
    Warning,
    Negative,
}

impl Tone {
    /// Returns the icon of a state that has none of its own.
    pub const fn icon(self) -> IconName {
        match self {
            Self::Neutral => IconName::Alert,
            Self::Positive => IconName::Check,
            Self::Warning => IconName::Warning,
            Self::Negative => IconName::Ban,
        }
    }

    /// Returns `class` together with the class of this tone.
    pub fn class(self, class: &str) -> String {
        match self {
            Self::Neutral => class.to_owned(),
            Self::Positive => format!("{class} positive"),
            Self::Warning => format!("{class} warning"),
            Self::Negative => format!("{class} negative"),
        }
    }
}

/// A word or two about the item beside it.
#[component]
pub fn Badge(#[prop(into)] text: String, #[prop(optional)] tone: Tone) -> impl IntoView {
    view! { <span class=tone.class("pill")>{text}</span> }
}
