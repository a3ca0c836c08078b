//! Keeps people ticked while the admin searches, filters, sorts and pages through a list.
//!
//! The list and its controls are one `GET` form, so the selection is kept in the URL. It therefore needs no script, is
//! separate for each browser tab, and does not expire.

use postern_admin::AccountSummary;
use postern_identity::search::fold;
use postern_management::Management;
use postern_management::Result;
use postern_web::ui::prelude::*;
use url::form_urlencoded;

use super::forms::{CheckboxChip, Fieldset};

/// The name of the checkboxes.
pub const PERSON_FIELD: &str = "person";

/// The form field name under which a [`view_button`] is submitted.
pub const VIEW_FIELD: &str = "view";

/// Once this many people are ticked, the page lets the admin tick no more, so that the URL stays within 8,000 bytes.
/// Each person takes 30 bytes, and a single page can add up to 50 people beyond this number.
const FULL_SELECTION: usize = 150;

/// Returns the ids of the people who are ticked in a query string.
pub fn ticked_ids(query: &str) -> Vec<String> {
    let fields = form_urlencoded::parse(query.as_bytes()).filter(|(name, _)| name == PERSON_FIELD);
    fields.map(|(_, id)| id.into_owned()).collect()
}

/// The people who are ticked when a page loads.
#[derive(Clone, Default)]
pub struct TickedPeople(pub Vec<AccountSummary>);

impl TickedPeople {
    /// Loads the people who are ticked in a query string, and still exist.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn load(admin: &Management, query: &str) -> Result<Self> {
        let mut ids = ticked_ids(query);
        if ids.is_empty() {
            return Ok(Self::default());
        }
        ids.sort();
        ids.dedup();

        let mut people = admin.inspection().account_summaries(&ids).await?;
        people.sort_by_cached_key(|person| fold(person.name()).into_owned());
        Ok(Self(people))
    }

    pub fn ids(&self) -> Vec<String> {
        self.0.iter().map(|person| person.id.clone()).collect()
    }

    pub fn contains(&self, id: &str) -> bool {
        self.0.iter().any(|person| person.id == id)
    }

    pub fn is_full(&self) -> bool {
        self.0.len() >= FULL_SELECTION
    }

    /// Renders checkboxes for people who are selected but are not on the current page of the list. Returns `None` if
    /// every selected person is on this page.
    pub fn unlisted(&self, is_listed: impl Fn(&str) -> bool) -> Option<AnyView> {
        let chip = |person: &AccountSummary| {
            let value = person.id.clone();
            let label = person.name().to_owned();
            view! { <CheckboxChip field=PERSON_FIELD value label checked=true /> }.into_any()
        };
        let chips: Vec<_> = self.0.iter().filter(|person| !is_listed(&person.id)).map(chip).collect();
        if chips.is_empty() {
            return None;
        }

        let legend = t!("console-people-selected-earlier");
        let hint = self.is_full().then(|| t!("console-people-selection-full"));
        Some(
            view! { <div class="ticked-people"><Fieldset legend nostrip:hint=hint>{chips}</Fieldset></div> }.into_any(),
        )
    }
}

/// Renders a submit button that does the same as the link to `href`, but keeps the ticked people.
///
/// Following a link would lose the ticks. So the button goes right after the link, and while anybody is ticked, the
/// stylesheet shows the button instead of the link. The button submits the link's query string together with the ticks.
pub fn view_button(href: &str, class: Option<&'static str>, is_current: bool, content: AnyView) -> AnyView {
    let value = href.split_once('?').map_or("", |(_, query)| query).to_owned();
    let current = is_current.then_some("true");
    view! { <button type="submit" class=class name=VIEW_FIELD value=value aria-current=current>{content}</button> }
        .into_any()
}
