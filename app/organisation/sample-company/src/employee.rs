//! Signs a visitor in as an employee of the sample company, by entering the employee's codes on the visitor's behalf.
//!
//! Each browser gets its own copy of the employee. If visitors shared an account, they would use up each other's codes,
//! and one visitor's change to the employee's groups would lock the others out.
//!
//! The visitor gets a remembered session, as if the employee had stayed signed in. That is enough for most applications,
//! but one that needs a recent verification or level 3 asks for a step-up.

use std::sync::Arc;

use postern_core::engine;
use postern_core::factor::hotp;
use postern_core::model::{EmailAddress, FactorId, Refusal, SessionContext, User, UserId};
use postern_identity::accounts::{self, address_of};
use postern_identity::sessions::CompletedSignIn;

use super::error::{CompanyRefusal, Result};
use super::service::SampleCompany;
use super::simulation::Simulation;

/// The sample employee account that a visitor to the demo uses.
#[derive(Debug)]
pub struct Employee {
    pub id: UserId,
    pub address: EmailAddress,
    /// The employee's hardware token.
    pub token: FactorId,
}

impl SampleCompany {
    /// Returns the sample employee for a browser. If one of the browser's `known_accounts` is an employee, that account
    /// is reused. Otherwise the browser is assigned an employee. The company is created first if it does not exist.
    ///
    /// # Errors
    /// Fails in the same cases as [`Self::create`]. Also fails with [`CompanyRefusal::EmployeeChanged`] or
    /// [`CompanyRefusal::OriginChanged`], which persist until the company is reset.
    pub async fn employee(&self, known_accounts: &[UserId]) -> Result<Employee> {
        let company = self.load_or_create().await?;
        if company.origin != self.backend.settings.origin {
            return Err(CompanyRefusal::OriginChanged.into());
        }

        let known = known_accounts.iter().copied().find(|known| company.is_employee(*known));
        let id = match known {
            Some(id) => id,
            None => self.assign_employee().await?,
        };

        let user = self.load_user(id).await?;
        let token = user.find_by_kind(&hotp::KIND).filter(|token| token.confirmed_at.is_some());
        match (address_of(&user)?, token) {
            (Some(address), Some(token)) if !user.is_disabled() => Ok(Employee { id, address, token: token.id }),
            _ => Err(CompanyRefusal::EmployeeChanged.into()),
        }
    }

    /// Signs an anonymous session in as the employee. No email is sent, and no rate limit applies. As with any sign-in,
    /// factors that the anonymous session had are deleted. The employee's language is set to the browser's, because the
    /// account's language would otherwise override the visitor's.
    ///
    /// # Errors
    /// [`CompanyRefusal::EmployeeChanged`], or [`CompanyRefusal::Busy`] if another browser has used the same code.
    pub async fn sign_in(&self, context: &SessionContext, employee: &Employee) -> Result<CompletedSignIn> {
        let _lock = self.lock.lock().await;
        let backend = &self.backend;
        let simulation = Simulation::new(
            backend,
            &*self.factory,
            &backend.settings.origin,
            Arc::clone(&backend.store),
            Arc::clone(&backend.clock),
        );

        let signed_in = async {
            let context = context.staying(false);
            let code = simulation.request_code(&context, &employee.address).await?;
            let signed_in = simulation.sign_in_with_codes(&context, &code).await?;
            let context = SessionContext { session: signed_in.session.clone(), ..context };
            simulation.use_cases.accounts.set_language(&context.require_account()?, context.browser.language).await?;
            let remembered = simulation.use_cases.identity.editor.update(&context, |user, _| {
                let own = user.sessions.iter_mut().filter(|session| session.handle == context.session.handle);
                own.flat_map(|session| &mut session.proofs).for_each(|proof| proof.is_remembered = true);
                Ok(())
            });
            remembered.await?;
            Ok::<_, engine::UseCaseError>(signed_in)
        };

        Box::pin(signed_in).await.map_err(|error| error.map_refusal(to_company_refusal))
    }

    /// Loads an account's record. Returns an empty record if the account was deleted.
    async fn load_user(&self, id: UserId) -> Result<User, engine::InternalError> {
        Ok(self.backend.get(&accounts::tables::user(id)).await?.unwrap_or_default())
    }
}

/// Converts a refused sign-in into a `CompanyRefusal`. The simulation always enters correct codes, so a wrong or used
/// code means that another instance signed the employee in at the same time.
fn to_company_refusal(refusal: Refusal) -> CompanyRefusal {
    match refusal {
        Refusal::Wrong { .. } | Refusal::Replayed { .. } | Refusal::NoPendingCode => CompanyRefusal::Busy,
        _ => CompanyRefusal::EmployeeChanged,
    }
}
