//! A draft is a change to an application's access settings that has not been saved yet.
//!
//! Drafts are passed from page to page in the URL. To keep email addresses out of URLs, a draft names a person by
//! account ID or by position in the saved list.

use std::time::Duration;

use postern_admin::{AdminRefusal, Field};
use postern_applications::rules::{Member, PathPrefix};
use postern_applications::{ApplicationFields, InvalidField, MAX_MEMBERS, PathRuleFields};
use postern_core::rules::AllowListEntry;
use postern_management::ApplicationView;
use postern_management::Management;
use postern_management::{ManagementRefusal, Result};
use serde::{Deserialize, Serialize};

use crate::applications::baseline::Baseline;
use crate::paths;

/// The `level` of a path rule that uses its application's level.
pub const INHERITED_LEVEL: u8 = 0;

/// The value of `fresh` that means "no limit": the path rule or application does not itself require a recent
/// verification.
pub const NO_FRESHNESS_LIMIT: u64 = 0;

/// What a [`Draft`] changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChangeKind {
    /// The application's own settings: who may open it, the level, and how recent the verification must be.
    #[default]
    Application,
    Rule,
    RemoveRule,
    CancelLevel,
}

/// Whom a path rule admits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RuleAudience {
    Chosen,
    /// The same people as the application admits.
    Application,
    /// Anybody, without signing in.
    Anyone,
}

/// An unsaved change, as the access forms submit it. Each field has the name of its form field.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Draft {
    pub id: String,
    /// The version of the saved settings that the form showed. All positions in the draft refer to that version.
    pub version: String,
    /// The values that the form showed when it was opened. `rebase` compares the draft with them to find the admin's
    /// edits.
    pub baseline: Baseline,
    pub change: ChangeKind,
    /// The position of the rule to change or remove, or `None` for a new rule.
    pub rule: Option<usize>,
    /// The position to which the rule moves.
    pub position: Option<usize>,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
    pub method: Vec<String>,
    pub admits: Option<RuleAudience>,
    pub everyone: bool,
    pub group: Vec<String>,
    pub domain: Vec<String>,
    /// The people who keep their access. Each number is a position in the saved `who` list.
    pub keep: Vec<usize>,
    /// The ids of the people to add.
    pub person: Vec<String>,
    pub level: Option<u8>,
    /// How recently a person must have verified, in seconds.
    pub fresh: Option<u64>,
    /// A search for people to add. If it is not blank, the form is shown again with the matches, instead of the review.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub search: String,
}

impl Draft {
    /// Parses a draft from a query string. Returns `None` if the query string is malformed or adds too many people.
    pub fn parse(query: &str) -> Option<Self> {
        serde_html_form::from_str(query).ok().filter(|draft: &Self| draft.person.len() <= MAX_MEMBERS)
    }

    pub fn query(&self) -> String {
        // Serialising these plain fields cannot fail.
        serde_html_form::to_string(self).unwrap_or_default()
    }

    pub fn review_url(&self) -> String {
        paths::REVIEW_ACCESS.with_query(&self.query())
    }

    pub fn new(application: &ApplicationView, change: ChangeKind) -> Self {
        Self { id: application.id.clone(), version: application.settings.version(), change, ..Self::default() }
    }

    /// Returns a draft that is filled in with the application's current settings.
    pub fn of_application(application: &ApplicationView) -> Self {
        let draft = Self {
            level: Some(application.level),
            fresh: Some(application.settings.fresh.unwrap_or(NO_FRESHNESS_LIMIT)),
            ..Self::new(application, ChangeKind::Application)
        };
        draft.with_saved_who(application).with_baseline(application)
    }

    /// Returns a draft that is filled in with the rule at `position`. If there is no such rule, the draft describes a
    /// new rule that admits nobody.
    pub fn of_rule(application: &ApplicationView, position: Option<usize>) -> Self {
        let draft = Self { rule: position, position, ..Self::new(application, ChangeKind::Rule) };
        let new = PathRuleFields { who: Some(Vec::new()), ..PathRuleFields::default() };
        let rule = draft.saved_rule(application).unwrap_or(&new);

        let admits = match (rule.public, &rule.who) {
            (true, _) => RuleAudience::Anyone,
            (false, Some(_)) => RuleAudience::Chosen,
            (false, None) => RuleAudience::Application,
        };

        let draft = Self {
            path: rule.path.clone(),
            method: rule.methods.clone(),
            admits: Some(admits),
            level: Some(rule.level.unwrap_or(INHERITED_LEVEL)),
            fresh: Some(rule.fresh.unwrap_or(NO_FRESHNESS_LIMIT)),
            ..draft
        };
        draft.with_saved_who(application).with_baseline(application)
    }

    fn with_saved_who(mut self, application: &ApplicationView) -> Self {
        for (position, entry) in self.saved_who(application).iter().enumerate() {
            match entry.parse::<Member>() {
                Ok(Member::Everyone) => self.everyone = true,
                Ok(Member::Group(name)) => self.group.push(name.to_string()),
                Ok(Member::Listed(AllowListEntry::Domain(domain))) => self.domain.push(domain),
                Ok(Member::Listed(AllowListEntry::Address(_)) | Member::Account(_)) | Err(_) => {
                    self.keep.push(position);
                }
            }
        }
        self
    }

    /// Records the draft's present values as the values that the form showed at first (its baseline). The saved `who`
    /// list is recorded first, so that the positions in `keep` are also positions in the baseline.
    fn with_baseline(self, application: &ApplicationView) -> Self {
        let baseline = Baseline::default()
            .with("who", self.saved_who(application))
            .with("rule", self.saved_rule(application).map(|rule| (&rule.path, &rule.methods)))
            .with("admits", [self.admits])
            .with("everyone", [self.everyone])
            .with("group", &self.group)
            .with("domain", &self.domain)
            .with("level", [self.level])
            .with("fresh", [self.fresh]);
        Self { baseline, ..self }
    }

    /// Reapplies the admin's edits on top of the settings that somebody else has saved since the form was shown.
    ///
    /// The edited path rule is recognised by its path and methods. If that rule has been removed, the draft adds it as
    /// a new rule.
    pub fn rebase(self, application: &ApplicationView) -> Self {
        let shown = &self.baseline;
        let saved = if self.change == ChangeKind::Rule {
            let mut rules = application.settings.paths.iter().flatten();
            Self::of_rule(application, rules.position(|rule| shown.contains("rule", &(&rule.path, &rule.methods))))
        } else {
            Self::of_application(application)
        };
        if self.change == ChangeKind::Rule && saved.rule.is_none() {
            let Self { version, baseline, .. } = saved;
            return Self { version, baseline, rule: None, position: None, keep: Vec::new(), ..self };
        }

        let who = saved.saved_who(application);
        let stays = |position: &usize| shown.position("who", &who[*position]).is_none_or(|at| self.keep.contains(&at));
        let keep = saved.keep.iter().copied().filter(stays).collect();
        let rule_count = application.settings.paths.as_ref().map_or(0, Vec::len);
        let moved_to = self.position.filter(|position| Some(*position) != self.rule && *position < rule_count);

        Self {
            admits: shown.merge("admits", self.admits, saved.admits),
            everyone: shown.merge("everyone", self.everyone, saved.everyone),
            group: shown.merge_list("group", &self.group, &saved.group),
            domain: shown.merge_list("domain", &self.domain, &saved.domain),
            level: shown.merge("level", self.level, saved.level),
            fresh: shown.merge("fresh", self.fresh, saved.fresh),
            keep,
            position: moved_to.or(saved.position),
            rule: saved.rule,
            version: saved.version,
            baseline: saved.baseline,
            ..self
        }
    }

    pub fn saved_rule<'a>(&self, application: &'a ApplicationView) -> Option<&'a PathRuleFields> {
        application.settings.paths.as_ref()?.get(self.rule?)
    }

    /// Returns the saved `who` list that this draft replaces, which is either the path rule's or the application's.
    pub fn saved_who<'a>(&self, application: &'a ApplicationView) -> &'a [String] {
        let who = match self.change {
            ChangeKind::Rule => self.saved_rule(application).and_then(|rule| rule.who.as_deref()),
            _ => application.settings.who.as_deref(),
        };
        who.unwrap_or_default()
    }

    /// Returns the settings that the draft changes. A new level applies at once.
    ///
    /// # Errors
    /// Returns `ApplicationChanged` if the settings have changed since the draft was made. A field that is missing or
    /// that contradicts another field is refused, because a default value could grant access by accident.
    pub async fn settings(&self, admin: &Management, application: &ApplicationView) -> Result<ApplicationFields> {
        if self.version != application.settings.version() {
            return Err(ManagementRefusal::ApplicationChanged.into());
        }

        let unchanged = ApplicationFields::default();

        Ok(match self.change {
            ChangeKind::Application => ApplicationFields {
                who: Some(self.who(admin, application).await?),
                // An unchanged level is left out, because sending it again would cancel a higher level that has been
                // announced for a later date.
                level: Some(self.level()?).filter(|level| *level != application.level),
                fresh: Some(self.fresh()?),
                ..unchanged
            },
            ChangeKind::Rule => {
                let rule = self.path_rule(self.who(admin, application).await?)?;
                let mut rules = self.other_rules(application)?;
                let position = self.position.or(self.rule).unwrap_or_else(|| position_for(&rule, &rules));
                if position > rules.len() {
                    return Err(AdminRefusal::Invalid(Field::Position).into());
                }
                rules.insert(position, rule);
                ApplicationFields { paths: Some(rules), ..unchanged }
            }
            ChangeKind::RemoveRule => ApplicationFields { paths: Some(self.other_rules(application)?), ..unchanged },
            ChangeKind::CancelLevel => ApplicationFields { level_from: Some(String::new()), ..unchanged },
        })
    }

    fn level(&self) -> Result<u8, ManagementRefusal> {
        self.level.ok_or(ManagementRefusal::InvalidApplication(InvalidField::Level))
    }

    fn fresh(&self) -> Result<u64, ManagementRefusal> {
        self.fresh.ok_or(ManagementRefusal::InvalidApplication(InvalidField::Fresh))
    }

    /// Returns how recently a person must have verified (`fresh`), as a duration. Zero means that the draft sets no
    /// limit.
    pub fn max_age(&self) -> Duration {
        Duration::from_secs(self.fresh.unwrap_or_default())
    }

    async fn who(&self, admin: &Management, application: &ApplicationView) -> Result<Vec<String>> {
        let saved = self.saved_who(application);
        let mut members = Vec::from_iter(self.everyone.then_some(Member::Everyone));
        members.extend(self.group.iter().map(Member::Group));
        members.extend(self.domain.iter().cloned().map(AllowListEntry::Domain).map(Member::Listed));

        let mut who: Vec<String> = members.iter().map(ToString::to_string).collect();
        for position in &self.keep {
            who.push(saved.get(*position).ok_or(AdminRefusal::Invalid(Field::Keep))?.clone());
        }
        let people = admin.inspection().account_summaries(&self.person).await?;
        if people.len() < self.person.len() {
            return Err(AdminRefusal::NoAccount.into());
        }
        for person in people {
            let account: Member = Member::Account(person.id.parse().map_err(|_| AdminRefusal::NoAccount)?);
            who.push(account.to_string());
        }

        if who.len() > MAX_MEMBERS {
            return Err(ManagementRefusal::InvalidApplication(InvalidField::Who).into());
        }
        // Keep the order of the saved list, so that the order of the checkboxes does not count as a change.
        who.sort_by_key(|entry| saved.iter().position(|it| it == entry).unwrap_or(usize::MAX));
        Ok(who)
    }

    fn path_rule(&self, who: Vec<String>) -> Result<PathRuleFields> {
        let path = PathPrefix::parse(self.path.trim()).map_err(|_| AdminRefusal::Invalid(Field::Path))?;
        let level = Some(self.level()?).filter(|level| *level != INHERITED_LEVEL);
        let fresh = Some(self.fresh()?).filter(|secs| *secs != NO_FRESHNESS_LIMIT);

        let rule = PathRuleFields {
            path: path.to_string(),
            methods: self.method.clone(),
            level,
            fresh,
            ..PathRuleFields::default()
        };

        match self.admits {
            Some(RuleAudience::Chosen) => Ok(PathRuleFields { who: Some(who), ..rule }),
            Some(RuleAudience::Application) if who.is_empty() => Ok(rule),
            Some(RuleAudience::Anyone) if who.is_empty() && level.is_none() && fresh.is_none() => {
                Ok(PathRuleFields { public: true, ..rule })
            }
            _ => Err(AdminRefusal::Invalid(Field::Admits).into()),
        }
    }

    /// Returns the saved rules, without the one that this draft is about.
    fn other_rules(&self, application: &ApplicationView) -> Result<Vec<PathRuleFields>, AdminRefusal> {
        let mut rules = application.settings.paths.clone().unwrap_or_default();
        match self.rule {
            Some(position) if position < rules.len() => {
                rules.remove(position);
            }
            None if self.change == ChangeKind::Rule => {}
            _ => return Err(AdminRefusal::Invalid(Field::Rule)),
        }
        Ok(rules)
    }
}

/// Returns where to insert a new rule. The first matching rule wins, so the new rule goes before any wider rule that
/// would take its requests: `/admin/logs` goes before `/admin`. If there is no wider rule, it goes last.
fn position_for(new: &PathRuleFields, rules: &[PathRuleFields]) -> usize {
    let is_wider = |rule: &PathRuleFields| match (PathPrefix::parse(&rule.path), PathPrefix::parse(&new.path)) {
        (Ok(path), Ok(new_path)) if path == new_path => rule.methods.is_empty() && !new.methods.is_empty(),
        (Ok(path), Ok(new_path)) => path.covers_all_of(&new_path),
        _ => false,
    };
    rules.iter().position(is_wider).unwrap_or(rules.len())
}
