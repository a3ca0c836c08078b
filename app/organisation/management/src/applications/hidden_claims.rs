//! Finds the custom claims that an earlier row hides from some people.

use postern_applications::{ApplicationFields, CustomClaim};
use postern_core::model::Permission::ReadAccounts;
use postern_identity::i18n;
use postern_identity::people::PersonRow;

use super::service::ApplicationService;
use crate::error::Result;

impl ApplicationService {
    /// Returns a sentence for each pair of claims in `fields` whose groups have a common member. The order may well be
    /// intended, so this is said on saving, and is not one of the application's warnings.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts. Invalid claims give no sentences, because saving refuses them.
    pub async fn hidden_claims(&self, fields: &ApplicationFields) -> Result<Vec<String>> {
        self.admin.require(ReadAccounts)?;
        let rows = CustomClaim::parse_all(fields.claims.as_deref().unwrap_or_default()).unwrap_or_default();
        let catalog = self.admin.registry.refresh().await?;
        let group = |row: &CustomClaim| Some(catalog.groups().find(row.group.as_ref()?)?.id);
        let mut pairs: Vec<_> = CustomClaim::rivals(&rows)
            .filter_map(|(first, row)| Some((first, row, [group(first)?, group(row)?], 0)))
            .collect();

        if !pairs.is_empty() {
            let count = |_, person: &PersonRow| {
                for (.., groups, count) in &mut pairs {
                    *count += usize::from(groups.iter().all(|group| person.groups.contains(group)));
                }
            };
            self.admin.people.for_each(count).await?;
        }
        let sentences = pairs.into_iter().filter(|(.., count)| *count > 0).map(|(first, row, _, count)| {
            t!(
                "application-hidden-claim",
                first = first.to_string(),
                row = row.to_string(),
                number = i18n::number(count)
            )
        });
        Ok(sentences.collect())
    }
}
