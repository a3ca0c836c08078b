//! Carries out each event in a browser, checks the portal's answer, and updates the truth.

use std::collections::BTreeSet;
use std::time::Duration;

use age::x25519::Identity;
use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use postern_quorum::{DrillKey, Quorum};

use super::browser::{BROWSERS, Browser, PEOPLE};
use super::truth::{Drill, Request, Share, Stage};
use super::{Event, Milestone, Offer, Step};
use crate::harness::accounts::{HOUR, MINUTE};
use crate::harness::{Page, Pages, TestApp};
use crate::quorum::forged::forged;
use crate::quorum::setup::SECRET;

/// These keep a history below the rate limits, which have tests of their own.
const MAX_REQUESTS: usize = 6;
const MAX_DRILLS: usize = 2;
const MAX_MISTAKES: usize = 40;

const LIFETIME: Duration = Duration::from_hours(4);

/// The pages that a step may have changed.
#[derive(Clone, Copy)]
pub enum Changed {
    Nothing,
    Request(usize),
    Drill(usize),
    Everything,
}

pub struct World {
    pub app: TestApp,
    pub pages: Pages,
    pub browsers: Vec<Browser>,
    pub threshold: usize,
    pub requests: Vec<Request>,
    pub drills: Vec<Drill>,
    pub milestones: BTreeSet<Milestone>,
    /// Each person's key for encrypted shares.
    keys: Vec<Identity>,
    /// Each person's share, for every generation of shares.
    shares: Vec<Vec<String>>,
    mistakes: usize,
}

impl World {
    pub async fn new(threshold: usize) -> Self {
        let app = TestApp::open().await;
        let mut browsers = Vec::new();
        for number in 0..BROWSERS.len() {
            browsers.push(Browser::open(&app, number).await);
        }
        Self {
            pages: Pages::serving(&app, postern_quorum::pages(Quorum::clone(&app.quorum))),
            shares: vec![app.deal_shares(threshold as u64, PEOPLE as u64).await],
            keys: (0..PEOPLE).map(|_| Identity::generate()).collect(),
            requests: Vec::new(),
            drills: Vec::new(),
            milestones: BTreeSet::new(),
            mistakes: 0,
            app,
            browsers,
            threshold,
        }
    }

    pub const fn generation(&self) -> usize {
        self.shares.len() - 1
    }

    pub fn is_open(&self, request: &Request) -> bool {
        !matches!(request.stage, Stage::Ended | Stage::Replaced)
            && request.generation == self.generation()
            && self.app.now() < request.expires_at
    }

    /// An event that needs a request or a drill creates one instead, if there is none.
    pub async fn apply(&mut self, Step { event, browser, target, .. }: Step) -> Changed {
        let pick = |count: usize| (count > 0).then(|| count - 1 - target % count);
        let has_open_request = self.requests.iter().any(|request| self.is_open(request));
        let request = pick(self.requests.len()).filter(|_| has_open_request);

        match (event, request, pick(self.drills.len())) {
            (Event::Approve(offer), Some(request), _) => self.approve(browser, request, offer).await,
            (Event::Decline, Some(request), _) => self.decline(browser, request).await,
            (Event::ChangeMind, Some(request), _) => {
                let approver = self.requests[request].approvals.last().map(|(who, _)| who.browser);
                self.decline(approver.unwrap_or(browser), request).await
            }
            (Event::Finish, Some(request), _) => self.finish(request).await,
            (Event::RequestCode | Event::Decline | Event::ChangeMind, ..) => self.request(browser, false).await,
            (Event::RequestReplacement | Event::Approve(_) | Event::Finish, ..) => self.request(browser, true).await,
            (Event::AnswerDrill(offer), _, Some(drill)) => self.answer_drill(browser, drill, offer).await,
            (Event::RestartDrill, _, Some(drill)) => self.restart_drill(browser, drill).await,
            (Event::SetUpDrill | Event::AnswerDrill(_) | Event::RestartDrill, ..) => self.set_up_drill(browser).await,
            (Event::Mistype { form, repeats_key, times }, ..) => self.mistype(browser, form, repeats_key, times).await,
            (Event::SignOutOrIn, ..) => {
                // Signing in is rate limited, too.
                self.app.advance(MINUTE * 3);
                self.browsers[browser].sign_out_or_in().await;
                request.map_or(Changed::Nothing, Changed::Request)
            }
            (Event::Wait(duration), ..) => self.wait(duration).await,
        }
    }

    async fn post(&mut self, browser: usize, path: &str, fields: &[(&str, &str)]) -> Page {
        self.browsers[browser].post(&self.pages, path, fields).await
    }

    /// Returns the generation and the text of the share that the browser's owner enters.
    fn enter(&self, browser: usize, offer: Offer) -> (usize, String) {
        let person = self.browsers[browser].person();
        let generation = self.generation().saturating_sub((offer == Offer::Previous).into());
        let share = &self.shares[generation][person];
        let text = match offer {
            Offer::Current | Offer::Previous => share.clone(),
            Offer::Forged => forged(share, 1),
            Offer::StillEncrypted => {
                age::encrypt_and_armor(&self.keys[person].to_public(), share.as_bytes()).expect("an age file")
            }
        };
        (generation, text)
    }

    fn public_keys(&self) -> Vec<String> {
        self.keys.iter().map(|key| key.to_public().to_string()).collect()
    }

    /// Sends one of the three forms that make a request or split the secret. Each ignores the fields of the others.
    async fn send_form(&mut self, browser: usize, form: &str, keys: &[String]) -> Page {
        let (_, share) = self.enter(browser, Offer::Current);
        let fields = [
            ("share", share.as_str()),
            ("lifetime", &LIFETIME.as_secs().to_string()),
            ("key", SECRET),
            ("size", &PEOPLE.to_string()),
            ("threshold", &self.threshold.to_string()),
            ("ages", &keys.join("\n")),
        ];
        self.post(browser, form, &fields).await
    }

    async fn request(&mut self, browser: usize, is_replacement: bool) -> Changed {
        if self.requests.len() == MAX_REQUESTS {
            return Changed::Nothing;
        }
        let form = if is_replacement { "/quorum/redeal" } else { "/quorum/ask" };
        let page = self.send_form(browser, form, &self.public_keys()).await;

        self.requests.push(Request {
            path: page.target().unwrap_or_else(|| panic!("a correct request is refused with {}", page.status)),
            generation: self.generation(),
            is_replacement,
            requester: self.browsers[browser].who(),
            requesters_share: Share { person: self.browsers[browser].person(), is_genuine: true },
            expires_at: self.app.now() + LIFETIME,
            stage: Stage::Collecting,
            approvals: Vec::new(),
            declines: Vec::new(),
        });
        Changed::Request(self.requests.len() - 1)
    }

    async fn mistype(&mut self, browser: usize, form: &str, repeats_key: bool, times: usize) -> Changed {
        let mut keys = self.public_keys();
        keys[1] = if repeats_key { keys[0].clone() } else { "age1nobody".to_owned() };
        for _ in 0..times.min(MAX_MISTAKES - self.mistakes) {
            self.mistakes += 1;
            let page = self.send_form(browser, form, &keys).await;
            let is_explained = page.status == StatusCode::UNPROCESSABLE_ENTITY && page.contains("The key on line 2");
            assert!(is_explained, "a flawed list of keys gets {} at {form}", page.status);
        }
        Changed::Nothing
    }

    async fn approve(&mut self, browser: usize, number: usize, offer: Offer) -> Changed {
        let request = &self.requests[number];
        if request.stage == Stage::Reconstructed {
            return Changed::Nothing;
        }
        let (is_open, path) = (self.is_open(request), format!("{}/shares", request.path));
        let (generation, text) = self.enter(browser, offer);
        let page = self.post(browser, &path, &[("share", &text)]).await;

        if !is_open {
            assert!(page.status.is_client_error(), "a request that is over accepts a share");
        } else if offer == Offer::StillEncrypted {
            assert!(page.contains("still encrypted"), "nobody says that the share has to be decrypted");
        } else if generation < self.generation() {
            assert!(page.contains("This share was replaced."), "an old share is not recognised");
        } else {
            let share = Share { person: self.browsers[browser].person(), is_genuine: offer != Offer::Forged };
            let is_accepted = self.requests[number].approve(self.browsers[browser].who(), share);
            assert_eq!(page.status.is_redirection(), is_accepted, "whether the share is accepted");
        }
        Changed::Request(number)
    }

    async fn decline(&mut self, browser: usize, number: usize) -> Changed {
        let page = self.post(browser, &format!("{}/decline", self.requests[number].path), &[]).await;
        let (who, is_open) = (self.browsers[browser].who(), self.is_open(&self.requests[number]));
        let request = &mut self.requests[number];

        if is_open && request.stage == Stage::Reconstructed {
            assert!(page.contains("too late"), "nobody says that it is too late to decline");
            self.milestones.insert(Milestone::DeclinedTooLate);
        } else if is_open {
            self.milestones.extend(request.has_approval_of(who).then_some(Milestone::ShareWithdrawn));
            request.decline(who);
        }
        Changed::Request(number)
    }

    async fn finish(&mut self, number: usize) -> Changed {
        let Request { ref path, is_replacement, requester, .. } = self.requests[number];
        let (path, is_open) = (path.clone(), self.is_open(&self.requests[number]));
        if !is_open {
            return Changed::Nothing;
        }
        self.post(requester.browser, &format!("{path}/{}", if is_replacement { "redeal" } else { "end" }), &[]).await;

        let request = &mut self.requests[number];
        if !is_replacement {
            request.stage = Stage::Ended;
        } else if request.is_controlled_by(self.browsers[requester.browser].who()) {
            request.try_shares(self.threshold);
            if request.stage == Stage::Reconstructed {
                request.stage = Stage::Replaced;
                self.collect_new_shares(requester.browser, &path).await;
                return Changed::Everything;
            }
        }
        Changed::Request(number)
    }

    async fn collect_new_shares(&mut self, browser: usize, path: &str) {
        let files = self.browsers[browser].get(&self.pages, path).await.encrypted_shares();
        assert_eq!(files.len(), PEOPLE, "an approved replacement creates no shares");
        let decrypt = |(key, file): (&Identity, &String)| age::decrypt(key, file.as_bytes()).expect("their share");
        let shares = self.keys.iter().zip(&files).map(decrypt).map(|share| String::from_utf8(share).expect("text"));
        self.shares.push(shares.collect());
    }

    async fn set_up_drill(&mut self, browser: usize) -> Changed {
        if self.drills.len() == MAX_DRILLS {
            return Changed::Nothing;
        }
        let generation = self.generation();
        let shares: Vec<_> = self.shares[generation].iter().map(|share| parse(share)).collect();
        let keys: Vec<_> = shares.iter().map(|share| DrillKey::from_share(share).public_key()).collect();
        let fields = [
            ("prefix", &*shares[0].group.prefix()),
            ("threshold", &self.threshold.to_string()),
            ("custodians", &keys.join("\n")),
        ];
        let path = self.post(browser, "/quorum/drills", &fields).await.target().expect("a drill");

        self.drills.push(Drill { path, generation, challenge: String::new(), answered: BTreeSet::new() });
        Changed::Drill(self.drills.len() - 1)
    }

    async fn answer_drill(&mut self, browser: usize, number: usize, offer: Offer) -> Changed {
        let (generation, text) = self.enter(browser, offer);
        let (share, drill) = (parse(&text), &self.drills[number]);
        let key = DrillKey::from_share(&share);
        let id = drill.path.rsplit('/').next().and_then(|id| id.parse().ok()).expect("an id");
        let fields = [
            ("public_key", &*key.public_key()),
            ("signature", &key.sign(&id, &drill.challenge)),
            ("share_set", &BASE64URL_NOPAD.encode(&share.group.commitment[..16])),
        ];
        let is_outdated = generation.min(drill.generation) < self.generation();
        let page = self.post(browser, &format!("{}/answers", drill.path), &fields).await;

        let is_accepted = !is_outdated && offer != Offer::Forged;
        assert_eq!(page.status.is_redirection(), is_accepted, "whether the drill accepts the answer");
        assert!(!is_outdated || page.contains("replaced"), "the drill does not say that the share was replaced");
        if is_accepted {
            self.drills[number].answered.insert(self.browsers[browser].person());
            self.milestones.insert(Milestone::DrillAnswered);
        }
        Changed::Drill(number)
    }

    async fn restart_drill(&mut self, browser: usize, number: usize) -> Changed {
        self.post(browser, &self.drills[number].path.clone(), &[]).await;
        self.drills[number].answered.clear();
        Changed::Drill(number)
    }

    /// People sign out before a long absence, and sign in again afterwards.
    async fn wait(&mut self, duration: Duration) -> Changed {
        let leaves = |browser: &&mut Browser| duration > HOUR && browser.who().account.is_some();
        let mut absent: Vec<_> = self.browsers.iter_mut().filter(leaves).collect();
        for browser in &mut absent {
            browser.sign_out_or_in().await;
        }
        self.app.advance(duration);
        for browser in absent {
            browser.sign_out_or_in().await;
        }
        Changed::Everything
    }
}

fn parse(share: &str) -> postern_quorum::Share {
    share.parse().expect("a share")
}
