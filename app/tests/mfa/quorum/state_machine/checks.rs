//! Opens pages in the people's browsers, and compares what they say with the truth.

use super::Milestone;
use super::browser::{BROWSERS, PEOPLE};
use super::steps::{Changed, World};
use super::truth::{Stage, Who};
use crate::harness::Page;

impl World {
    pub async fn check(&mut self, changed: Changed, requesters_look: bool) {
        let (requests, drills) = match changed {
            Changed::Nothing => return,
            Changed::Request(number) => (number..number + 1, 0..0),
            Changed::Drill(number) => (0..0, number..number + 1),
            Changed::Everything => (0..self.requests.len(), 0..self.drills.len()),
        };
        for number in requests {
            for browser in 0..BROWSERS.len() {
                let request = &self.requests[number];
                if requesters_look || browser != request.requester.browser {
                    let page = self.browsers[browser].get(&self.pages, &request.path).await;
                    self.check_request(number, self.browsers[browser].who(), &page);
                }
            }
        }
        // A drill's page is the same for everybody.
        for number in drills {
            let page = self.browsers[BROWSERS.len() - 1].get(&self.pages, &self.drills[number].path).await;
            self.check_drill(number, &page);
        }
    }

    fn check_request(&mut self, number: usize, who: Who, page: &Page) {
        let request = &self.requests[number];
        if self.is_open(request) {
            return self.check_open_request(number, who, page);
        }
        assert_eq!(page.code(), None, "a request that is over shows a code");

        let has_current_shares = request.stage == Stage::Replaced && request.generation + 1 == self.generation();
        let expected = if has_current_shares { PEOPLE } else { 0 };
        assert_eq!(page.encrypted_shares().len(), expected, "how many new shares can be downloaded");

        if request.stage == Stage::Replaced || (request.stage != Stage::Ended && self.app.now() < request.expires_at) {
            assert!(page.heading().contains("were replaced"), "a request does not say that its shares were replaced");
            self.milestones.extend((request.stage != Stage::Replaced).then_some(Milestone::RequestOutdated));
        } else {
            assert!(page.status.is_client_error(), "a request outlives its end");
        }
    }

    fn check_open_request(&mut self, number: usize, who: Who, page: &Page) {
        let (request, threshold) = (&mut self.requests[number], self.threshold);
        let is_requester = request.is_controlled_by(who);
        if is_requester {
            request.try_shares(threshold);
        } else if who.browser == request.requester.browser {
            assert_eq!(page.code(), None, "the code is shown after signing out");
            assert!(page.heading().contains("signed out"), "the requester keeps the request after signing out");
            self.milestones.insert(Milestone::RequesterSignedOut);
            return;
        }

        let is_approved = request.stage == Stage::Reconstructed;
        let code = (is_requester && is_approved && !request.is_replacement).then(|| self.app.expected_code());
        self.milestones.extend(code.as_ref().map(|_| Milestone::CodeShown));
        let count = format!("{} of {threshold} approvals", request.count().min(threshold));
        let has_failed = request.stage == Stage::Failed;
        self.milestones.extend(has_failed.then_some(Milestone::ForgeryNoticed));
        let has_declined = request.declines.iter().any(|other| other.is(who));
        let is_own = who.account.is_some() && who.account == request.requester.account && !has_declined;
        let is_asked = !is_approved && !request.has_approval_of(who) && !is_requester && !is_own;

        let claims = [
            ("the code", page.code() == code),
            ("the number of approvals", page.contains(&count)),
            ("who has approved", page.count(">Approved ") == request.approvals.len()),
            ("who has declined", page.count(">Declined ") == request.declines.len()),
            ("whether the request was approved", page.heading().contains("was approved") == is_approved),
            ("whether a share is forged", page.contains("At least one of the shares isn’t genuine") == has_failed),
            ("whether an approval is wanted", page.heading().contains("Approve this request?") == is_asked),
        ];
        let untrue: Vec<_> = claims.iter().filter(|(_, is_true)| !is_true).map(|(claim, _)| claim).collect();
        assert!(untrue.is_empty(), "untrue: {untrue:?}\n{who:?} reads {}\n{request:?}", page.heading());
    }

    fn check_drill(&mut self, number: usize, page: &Page) {
        if self.drills[number].generation < self.generation() {
            assert!(page.heading().contains("were replaced"), "a drill does not say that its shares were replaced");
            self.milestones.insert(Milestone::DrillOutdated);
            return;
        }
        let drill = &mut self.drills[number];
        page.between("data-challenge=\"", "\"").expect("the drill is gone").clone_into(&mut drill.challenge);
        assert_eq!(page.count(">Not yet"), PEOPLE - drill.answered.len(), "who has yet to answer the drill");
    }
}
