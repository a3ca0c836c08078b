//! The email address of a holder: its one email factor.

use postern_core::factor::Unreadable;
use postern_core::factor::email_code::{KIND, State};
use postern_core::model::{FactorId, FactorRecord, Holder, MailAddress, SessionHandle, Timestamp};

/// Returns the confirmed address of a holder.
pub fn address_of(holder: &Holder) -> Result<Option<MailAddress>, Unreadable> {
    let state = holder.only(&KIND).map(|record| State::read(&record.state));
    Ok(state.transpose()?.map(|state| state.address))
}

/// Returns whether a holder has this address. Two spellings of one mailbox count as the same address.
pub fn has_address(holder: &Holder, address: &MailAddress) -> Result<bool, Unreadable> {
    Ok(address_of(holder)?.is_some_and(|own| own.lookup_form() == address.lookup_form()))
}

/// Returns the email factor for a confirmed address.
pub fn address_factor(address: &MailAddress, id: FactorId, now: Timestamp) -> FactorRecord {
    FactorRecord {
        last_used_at: Some(now),
        ..FactorRecord::confirmed(id, KIND, address.to_string(), State { address: address.clone() }.write(), now)
    }
}

/// Makes this the only address of a holder and returns the id of its email factor. An address that the holder already
/// has keeps its id. Another one gets the id `fresh` and replaces the earlier factor: proofs made by that are removed,
/// and all sessions that passed it end, except `by`.
pub fn set_address(
    holder: &mut Holder,
    address: &MailAddress,
    by: Option<SessionHandle>,
    fresh: FactorId,
    now: Timestamp,
) -> Result<FactorId, Unreadable> {
    if has_address(holder, address)?
        && let Some(record) = holder.only_mut(&KIND)
    {
        record.last_used_at = Some(now);
        return Ok(record.id);
    }
    if let Some(earlier) = holder.only(&KIND).map(|record| record.id) {
        holder.remove(earlier, by);
    }
    holder.factors.insert(0, address_factor(address, fresh, now));
    Ok(fresh)
}
