//! Icons from Lucide, which `make icons` copies into `public/icons/vendor`. They are decorative: the text beside an
//! icon says the same.

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

macro_rules! lucide {
    ($name:literal) => {
        include_str!(concat!("../../../../public/icons/vendor/", $name, ".svg"))
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IconName {
    Alert,
    ArrowUpRight,
    Check,
    ChevronDown,
    FileText,
    Key,
    Laptop,
    LifeBuoy,
    Lock,
    Mail,
    Plus,
    ShieldCheck,
    Smartphone,
    Terminal,
    Token,
    Usb,
}

impl IconName {
    const fn file(self) -> &'static str {
        match self {
            Self::Alert => lucide!("circle-alert"),
            Self::ArrowUpRight => lucide!("arrow-up-right"),
            Self::Check => lucide!("check"),
            Self::ChevronDown => lucide!("chevron-down"),
            Self::FileText => lucide!("file-text"),
            Self::Key => lucide!("key"),
            Self::Laptop => lucide!("laptop"),
            Self::LifeBuoy => lucide!("life-buoy"),
            Self::Lock => lucide!("lock"),
            Self::Mail => lucide!("mail"),
            Self::Plus => lucide!("plus"),
            Self::ShieldCheck => lucide!("shield-check"),
            Self::Smartphone => lucide!("smartphone"),
            Self::Terminal => lucide!("square-terminal"),
            Self::Token => lucide!("rectangle-ellipsis"),
            Self::Usb => lucide!("usb"),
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

/// A word or two about the item beside it.
#[component]
pub fn Badge(#[prop(into)] text: String, #[prop(optional)] is_positive: bool) -> impl IntoView {
    view! { <span class="pill" class:positive=is_positive>{text}</span> }
}
