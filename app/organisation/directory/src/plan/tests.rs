use std::time::Duration;

use super::*;
use crate::reader::Entry;
use crate::report::ConflictKind;

const NOW: Timestamp = Timestamp::from_secs(1_000_000);

fn names(names: &[&str]) -> Vec<GroupName> {
    names.iter().map(|name| name.parse().expect("a group name")).collect()
}

fn address(name: &str) -> String {
    format!("{name}@example.org")
}

fn entry(name: &str) -> Entry {
    Entry {
        id: Some(format!("id-{name}")),
        dn: format!("uid={name}"),
        user_name: Some(name.to_owned()),
        addresses: vec![address(name)],
        groups: names(&["staff"]),
        ..Entry::default()
    }
}

fn disabled(name: &str) -> Entry {
    Entry { is_disabled: true, ..entry(name) }
}

/// Returns the entry of `name` with the address of `other`.
fn impostor(name: &str, other: &str) -> Entry {
    Entry { addresses: vec![address(other)], ..entry(name) }
}

fn local(name: &str) -> KnownAccount {
    let mut id = [0; 16];
    id[..name.len()].copy_from_slice(name.as_bytes());
    KnownAccount {
        id: id.into(),
        address: address(name),
        user_name: name.to_owned(),
        login_names: Vec::new(),
        display_name: None,
        has_unverified_address: false,
        has_role: false,
        is_privileged: false,
        has_undecided_return: false,
        groups: Vec::new(),
        entry: None,
    }
}

/// Returns an account that is linked to the [`entry`] of the same name, and is already up to date with it.
fn linked(name: &str) -> KnownAccount {
    let entry = SourceEntry {
        id: format!("id-{name}"),
        dn: format!("uid={name}"),
        display_name: None,
        address: address(name).parse().ok(),
        status: EntryStatus::Enabled,
        groups: names(&["staff"]),
    };
    KnownAccount { groups: entry.groups.clone(), entry: Some(entry), login_names: vec![name.to_owned()], ..local(name) }
}

#[derive(Default)]
struct Case {
    entries: Vec<Entry>,
    accounts: Vec<KnownAccount>,
    reserved: HashSet<String>,
    is_first_run: bool,
    has_new_settings: bool,
    /// How far the clock is ahead of the settled time.
    clock_lead: Duration,
    resolution: Option<Resolution>,
}

impl Case {
    /// Returns a test case with `size` people named `p0`, `p1` and so on. Each has an entry and an up-to-date linked
    /// account.
    fn company(size: usize) -> Self {
        let people = || (0..size).map(|number| format!("p{number}"));
        Self {
            entries: people().map(|name| entry(&name)).collect(),
            accounts: people().map(|name| linked(&name)).collect(),
            ..Self::default()
        }
    }

    fn new(entries: impl Into<Vec<Entry>>, accounts: impl Into<Vec<KnownAccount>>) -> Self {
        Self { entries: entries.into(), accounts: accounts.into(), ..Self::default() }
    }

    fn resolving(self, entry: &str, owner: &str) -> Self {
        let address = address(owner).parse().expect("an address");
        Self { resolution: Some(Resolution { entry: format!("id-{entry}"), address }), ..self }
    }

    fn report(&self) -> Report {
        let situation = Situation {
            accounts: &self.accounts,
            reserved: self.reserved.clone(),
            missing_groups: Vec::new(),
            is_first_run: self.is_first_run,
            has_new_settings: self.has_new_settings,
            resolution: self.resolution.clone(),
            now: NOW,
            earliest: NOW - self.clock_lead,
        };
        plan(&Entries::new(self.entries.clone()), &situation).into_report(false)
    }

    fn changes(&self) -> Vec<ChangeKind> {
        self.report().changes.iter().map(|change| change.kind).collect()
    }

    fn waiting(&self) -> Vec<ChangeKind> {
        self.report().waiting.iter().map(|change| change.kind).collect()
    }

    fn conflicts(&self) -> Vec<ConflictKind> {
        self.report().conflicts.iter().map(|conflict| conflict.kind).collect()
    }

    fn problems(&self) -> Vec<EntryProblemKind> {
        self.report().problems.iter().map(|problem| problem.kind).collect()
    }
}

#[test]
fn accounts_in_line_with_their_entries_need_nothing() {
    assert_eq!(Case::company(3).report(), Report::default());
}

#[test]
fn leavers_are_applied_before_movers_and_joiners() {
    let mover = Entry { groups: names(&["sales"]), ..entry("bob") };
    let case = Case::new([entry("ada"), mover], [linked("bob"), linked("eve")]);
    assert_eq!(case.changes(), [ChangeKind::Disable, ChangeKind::Update, ChangeKind::Create]);
    let report = case.report();
    assert!(report.changes[0].is_missing);
    assert_eq!(report.changes[1].joins, ["sales"]);
    assert_eq!(report.changes[1].leaves, ["staff"]);
}

#[test]
fn entry_is_a_leaver_from_the_moment_of_its_expiry() {
    let expiring_at = |at| Case::new([Entry { expires_at: Some(at), ..entry("ada") }], [linked("ada")]);
    assert_eq!(expiring_at(NOW).changes(), [ChangeKind::Disable]);
    assert_eq!(expiring_at(Timestamp::from_millis(NOW.as_millis() + 1)).changes(), []);
}

#[test]
fn disabled_entry_without_an_account_is_ignored() {
    let without_address = Entry { addresses: Vec::new(), ..disabled("krbtgt") };
    assert_eq!(Case::new([disabled("ada"), without_address], []).report(), Report::default());
}

#[test]
fn disabled_entry_does_not_block_a_joiner_with_its_address() {
    let case = Case::new([disabled("ada"), impostor("ada2", "ada")], []);
    assert_eq!(case.changes(), [ChangeKind::Create]);
}

#[test]
fn deleting_the_address_or_spoiling_the_name_does_not_keep_access() {
    let spoilt = Entry { addresses: Vec::new(), display_name: Some("x".repeat(999)), ..entry("eve") };
    let case = Case::new([Entry { groups: Vec::new(), ..spoilt.clone() }], [linked("eve")]);
    assert_eq!(case.report().changes[0].leaves, ["staff"]);
    assert_eq!(case.problems(), [EntryProblemKind::NoAddress, EntryProblemKind::InvalidName]);
    assert_eq!(Case::new([Entry { is_disabled: true, ..spoilt }], [linked("eve")]).changes(), [ChangeKind::Disable]);
}

fn renamed(name: &str, to: &str) -> Entry {
    Entry { user_name: Some(to.to_owned()), ..entry(name) }
}

#[test]
fn adoption_shows_a_new_login_name_and_its_confirmation_covers_it() {
    let report = |name| Case::new([renamed("dan", name)], [local("dan")]).report();

    assert_eq!(report("djones").waiting[0].login_name.as_deref(), Some("djones"));
    assert_ne!(report("djones").digest, report("deploy").digest);
}

#[test]
fn new_login_name_waits_but_holds_nothing_else_up() {
    let case = Case::new([Entry { groups: Vec::new(), ..renamed("dan", "djones") }], [linked("dan")]);

    assert_eq!(case.changes(), [ChangeKind::Update, ChangeKind::LoginName]);
    assert_eq!(case.waiting(), [ChangeKind::LoginName]);
    assert_eq!(Case::new([renamed("dan", "Dan")], [linked("dan")]).report(), Report::default());
}

#[test]
fn old_login_name_is_dropped_during_a_hold() {
    let mut case = Case::company(20);
    case.entries = vec![Entry { groups: Vec::new(), ..renamed("p0", "zoe") }];

    assert!(matches!(&case.report().changes[..], [change] if change.drops_login_name()));
}

#[test]
fn joiner_joins_at_once_but_waits_for_a_contested_or_privileged_name() {
    for (name, waiting) in [("Dan", 1), ("root", 1), ("O'Brien", 0)] {
        let case = Case::new([impostor(name, "joiner")], [local("dan")]);
        assert_eq!(case.changes(), [ChangeKind::Create], "{name}");
        assert_eq!(case.report().counts.waiting.login_name, waiting, "{name}");
    }
}

#[test]
fn name_that_a_colleagues_entry_has_is_not_offered_for_confirmation() {
    let case = Case::new([entry("ada"), renamed("eve", "ada")], ["ada", "eve"].map(linked));

    assert_eq!(case.waiting(), []);
    assert_eq!(case.problems(), [EntryProblemKind::LoginNameUnavailable]);
    assert!(matches!(&case.report().changes[..], [change] if change.person.entry == "id-eve"));
}

#[test]
fn user_name_with_a_domain_is_no_login_name() {
    let eve = KnownAccount { login_names: vec![r"example\bob".to_owned()], ..linked("eve") };
    let case = Case::new([renamed("eve", r"EXAMPLE\bob")], [eve]);

    assert!(matches!(&case.report().changes[..], [change] if change.drops_login_name()));
    assert_eq!(case.waiting(), []);
}

fn with_principal_name(name: &str, principal_name: &str) -> Entry {
    Entry { principal_name: Some(principal_name.to_owned()), ..entry(name) }
}

#[test]
fn principal_name_of_an_existing_account_waits_unless_it_is_its_address() {
    let case = |principal_name, account| Case::new([with_principal_name("ben", principal_name)], [account]);

    assert_eq!(case("ben@corp.example.org", linked("ben")).waiting(), [ChangeKind::LoginName]);
    assert_eq!(case("ben@corp.example.org", local("ben")).waiting(), [ChangeKind::Adopt, ChangeKind::LoginName]);
    assert_eq!(case("Ben@example.org", linked("ben")).report(), Report::default());
}

#[test]
fn joiner_waits_for_a_principal_name_that_could_be_somebody_elses() {
    for (principal_name, waiting) in [
        ("eve@corp.example.org", 0),
        ("eve@example.org", 0),
        ("e.adams@corp.example.org", 0),
        ("dan@corp.example.org", 1),
        ("bob@corp.example.org", 1),
        ("root@corp.example.org", 1),
        ("former@example.org", 1),
    ] {
        let mut case = Case::new([with_principal_name("eve", principal_name), entry("bob")], [local("dan")]);
        case.reserved.insert(address("former"));

        assert_eq!(case.changes(), [ChangeKind::Create; 2], "{principal_name}");
        assert_eq!(case.report().counts.waiting.login_name, waiting, "{principal_name}");
    }
}

#[test]
fn principal_name_that_is_a_colleagues_address_or_principal_name_is_not_offered() {
    for taken in ["Dan@example.org", "dan@example.org\u{200b}", "bob@example.org", "bob@corp.example.org"] {
        let entries = [with_principal_name("eve", taken), with_principal_name("bob", "bob@corp.example.org")];
        let report = Case::new(entries, [linked("eve"), local("dan")]).report();

        assert!(report.waiting.is_empty(), "{taken}");
        let problem = report.problems.iter().find(|problem| problem.person.entry == "id-eve");
        assert_eq!(problem.map(|problem| problem.kind), Some(EntryProblemKind::LoginNameUnavailable), "{taken}");
    }
}

#[test]
fn entry_without_a_usable_id_still_counts_as_present() {
    let without_id = Entry { id: None, ..entry("ada") };
    let twin = Entry { dn: "uid=twin".to_owned(), ..disabled("bob") };
    let case = Case::new([without_id, entry("bob"), twin, entry("eve")], ["ada", "bob", "eve"].map(linked));
    assert_eq!(case.changes(), []);
    assert_eq!(case.problems(), [EntryProblemKind::NoId, EntryProblemKind::DuplicateId]);
}

#[test]
fn leaver_whose_id_was_removed_or_given_away_is_disabled() {
    let successor = Entry { id: entry("ada").id, ..entry("bob") };

    for mut entries in [
        vec![Entry { id: None, ..disabled("ada") }],
        vec![disabled("ada"), successor.clone()],
        vec![successor, disabled("ada")],
    ] {
        entries.push(entry("eve"));
        assert_eq!(Case::new(entries, ["ada", "eve"].map(linked)).changes(), [ChangeKind::Disable]);
    }
}

#[test]
fn entry_that_is_returned_twice_counts_once() {
    assert_eq!(Case::new([entry("ada"), entry("ada")], []).changes(), [ChangeKind::Create]);
}

#[test]
fn new_address_is_only_proposed_and_does_not_affect_its_owner() {
    let report = Case::new([entry("ada"), impostor("eve", "ada")], [linked("ada"), linked("eve")]).report();
    let [change] = &report.changes[..] else { panic!("{report:?}") };
    assert_eq!(change.person.address, Some(address("eve")));
    assert_eq!(change.proposed_address, Some(address("ada")));
    assert_eq!(report.proposals.len(), 1);
}

#[test]
fn address_of_the_account_is_kept_if_it_is_among_several() {
    let several = Entry { addresses: vec![address("alias"), address("ada")], ..entry("ada") };
    assert_eq!(Case::new([several.clone()], [linked("ada")]).report(), Report::default());
    assert_eq!(Case::new([several], [local("ada")]).waiting(), [ChangeKind::Adopt]);
}

#[test]
fn adoption_waits_for_an_administrator_even_if_the_entry_is_disabled() {
    for entry in [entry("ada"), disabled("ada")] {
        let case = Case::new([entry], [local("ada")]);
        assert_eq!(case.waiting(), [ChangeKind::Adopt]);
        assert_eq!(case.changes(), []);
        assert_eq!(case.report().hold, None);
    }
}

#[test]
fn doubtful_adoption_is_a_conflict_until_it_is_resolved() {
    for (account, kind) in [
        (KnownAccount { has_role: true, ..local("ada") }, ConflictKind::HasRole),
        (KnownAccount { has_unverified_address: true, ..local("ada") }, ConflictKind::UnverifiedAddress),
        (linked("ada"), ConflictKind::Recreated),
    ] {
        let case = Case::new([impostor("new", "ada")], [account]);
        assert_eq!(case.conflicts(), [kind]);
        assert_eq!(case.waiting(), []);
        assert_eq!(case.resolving("new", "ada").changes(), [ChangeKind::Adopt], "{kind:?}");
    }
}

#[test]
fn recreated_entry_leaves_the_old_account_disabled_and_gets_no_other() {
    assert_eq!(Case::new([impostor("new", "ada")], [linked("ada")]).changes(), [ChangeKind::Disable]);
}

#[test]
fn shared_address_goes_only_to_the_entry_that_was_chosen() {
    let case = Case::new([entry("ada"), impostor("eve", "ada")], []);
    assert_eq!(case.conflicts(), [ConflictKind::SharedAddress; 2]);
    assert_eq!(case.changes(), []);
    let report = case.resolving("ada", "ada").report();
    assert_eq!(report.changes.iter().map(|change| &change.person.entry).collect::<Vec<_>>(), ["id-ada"]);
}

#[test]
fn resolution_is_void_once_the_entry_has_another_address() {
    let administrator = KnownAccount { has_role: true, ..local("boss") };
    let case = Case::new([impostor("eve", "boss")], [administrator]).resolving("eve", "eve");
    assert_eq!(case.changes(), []);
}

#[test]
fn taken_or_reserved_address_cannot_be_resolved() {
    let taken = Case::new([entry("ada"), impostor("eve", "ada")], [linked("ada")]);
    let reserved = Case { reserved: [address("ada")].into(), ..Case::new([impostor("eve", "ada")], []) };
    for (case, kind) in [(taken, ConflictKind::AddressTaken), (reserved, ConflictKind::AddressReserved)] {
        let case = case.resolving("eve", "ada");
        assert_eq!(case.conflicts(), [kind]);
        assert_eq!(case.changes(), []);
    }
}

#[test]
fn groups_beyond_the_limit_are_left_out_and_current_ones_stay() {
    let numbered = |prefix: &str, count| (0..count).map(|number| format!("{prefix}{number}")).collect::<Vec<_>>();
    let parse = |names: Vec<String>| names.into_iter().map(|name| name.parse().expect("a group name"));
    let mut account = linked("ada");
    account.groups.extend(parse(numbered("local", 29)));
    let mut entry = entry("ada");
    entry.groups.extend(parse(numbered("a", 5)));
    let case = Case::new([entry], [account]);

    let report = case.report();

    assert_eq!(report.changes[0].joins, ["a0", "a1"]);
    assert!(report.changes[0].leaves.is_empty());
    assert_eq!(case.problems(), [EntryProblemKind::TooManyGroups]);
}

#[test]
fn first_run_holds_everything() {
    let case = Case { is_first_run: true, ..Case::new([entry("ada")], []) };
    assert_eq!(case.report().hold, Some(Hold::FirstRun));
    assert_eq!(case.changes(), []);
    assert_eq!(case.waiting(), [ChangeKind::Create]);
}

#[test]
fn empty_result_is_held_however_small_the_company() {
    let case = Case::new([], [linked("ada")]);
    assert_eq!(case.report().hold, Some(Hold::Empty));
    assert_eq!(case.changes(), []);
}

#[test]
fn losses_are_held_above_five_people_and_a_tenth() {
    let losses: [fn(&mut Vec<Entry>, usize); 3] = [
        |entries, count| drop(entries.drain(..count)),
        |entries, count| entries[..count].iter_mut().for_each(|entry| entry.has_unclear_status = true),
        |entries, count| entries[..count].iter_mut().for_each(|entry| entry.groups.clear()),
    ];

    for lose in losses {
        for (size, count, is_held) in [(20, 5, false), (20, 6, true), (100, 10, false), (100, 11, true)] {
            let mut case = Case::company(size);
            lose(&mut case.entries, count);
            assert_eq!(case.report().hold, is_held.then_some(Hold::MassChange), "{count} of {size}");
            assert_eq!(case.changes().len(), if is_held { 0 } else { count }, "{count} of {size}");
        }
    }
}

#[test]
fn locked_entries_are_never_held_and_hold_nothing_else_up() {
    let mut case = Case { clock_lead: Duration::from_hours(1), ..Case::company(20) };
    case.entries[..10].iter_mut().for_each(|entry| entry.is_disabled = true);
    case.entries.pop();
    assert_eq!((case.report().hold, case.changes()), (None, vec![ChangeKind::Disable; 11]));

    case.entries.iter_mut().for_each(|entry| entry.id = None);
    assert_eq!((case.report().hold, case.changes()), (Some(Hold::Empty), vec![ChangeKind::Disable; 10]));
}

#[test]
fn expired_entries_are_held_only_if_the_settled_time_has_not_reached_their_expiry() {
    for (lead_hours, hold) in [(0, None), (2, None), (3, Some(Hold::MassChange))] {
        let mut case = Case { clock_lead: Duration::from_hours(lead_hours), ..Case::company(40) };
        case.entries[..6].iter_mut().for_each(|entry| entry.expires_at = Some(NOW - Duration::from_hours(2)));
        assert_eq!(case.report().hold, hold, "{lead_hours} hours ahead");
    }
}

#[test]
fn new_settings_hold_every_grant_but_no_leaver() {
    let mut case = Case { has_new_settings: true, ..Case::company(4) };
    case.entries[0] = Entry { groups: names(&["finance"]), ..disabled("p0") };
    case.entries[1].groups.clear();
    assert_eq!((case.report().hold, case.waiting()), (None, vec![]));

    case.entries[2].groups = names(&["staff", "finance"]);
    case.accounts[3].entry.as_mut().expect("an entry").status = EntryStatus::Missing;
    case.entries.push(entry("joiner"));

    assert_eq!(case.report().hold, Some(Hold::NewSettings));
    assert_eq!(case.changes(), [ChangeKind::Disable, ChangeKind::Update]);
    assert_eq!(case.waiting(), [ChangeKind::Update, ChangeKind::Enable, ChangeKind::Create]);
}

#[test]
fn new_settings_do_not_let_a_mass_change_through() {
    let mut case = Case { has_new_settings: true, ..Case::company(20) };
    case.entries = vec![entry("joiner")];
    assert_eq!((case.report().hold, case.waiting().len()), (Some(Hold::NewSettings), 21));
}

#[test]
fn many_returns_are_held_whatever_else_is() {
    for (returns, leavers, hold, waiting) in
        [(5, 1, None, 0), (6, 1, Some(Hold::MassReturn), 6), (6, 7, Some(Hold::MassChange), 13)]
    {
        let mut case = Case::company(20);
        for account in &mut case.accounts[..returns] {
            account.entry.as_mut().expect("an entry").status = EntryStatus::Disabled;
        }
        case.entries.truncate(20 - leavers);

        assert_eq!((case.report().hold, case.waiting().len()), (hold, waiting));
    }
}

#[test]
fn joiner_and_explicit_leaver_do_not_wait_behind_a_hold() {
    let mut case = Case::company(20);
    case.entries = vec![disabled("p0"), entry("ada")];
    assert_eq!(case.changes(), [ChangeKind::Disable, ChangeKind::Create]);
    assert_eq!(case.waiting().len(), 19);
}

#[test]
fn digest_depends_on_what_is_waiting_and_on_nothing_else() {
    let mut case = Case::company(20);
    case.entries.truncate(10);
    let digest = case.report().digest.expect("a hold");
    case.entries.push(entry("joiner"));

    case.entries.reverse();
    case.accounts.reverse();
    assert_eq!(case.report().digest.as_ref(), Some(&digest));

    // The same number of people is affected as before, but they are not the same people.
    case.entries[1] = entry("p19");
    assert_ne!(case.report().digest, Some(digest));
}

#[test]
fn stored_report_is_shortened_but_counts_everything() {
    let report = Case { accounts: Vec::new(), ..Case::company(501) }.report().shortened();
    assert_eq!((report.changes.len(), report.counts.changes.create), (500, 501));
}

#[test]
fn person_in_a_held_plan_cannot_void_its_confirmation_by_editing_their_entry() {
    let mut case = Case::company(20);
    case.entries.iter_mut().for_each(|entry| entry.groups.clear());
    let digest = case.report().digest.expect("a hold");

    case.entries[0].display_name = Some("Another name".to_owned());
    case.entries[0].addresses = vec![address("zoe")];
    case.entries[0].user_name = Some("zoe".to_owned());

    assert_eq!(case.report().digest, Some(digest));
}

#[test]
fn adoption_cannot_void_the_confirmation_of_held_leavers() {
    let mut case = Case::company(6);
    case.accounts.extend(["dan", "eve"].map(local));
    case.entries = vec![entry("dan")];
    let digest = case.report().digest.expect("a hold");

    for edited in [renamed("dan", "zoe"), impostor("dan", "eve"), impostor("dan", "nobody")] {
        case.entries = vec![edited];
        assert_eq!(case.report().digest.as_ref(), Some(&digest));
        assert_eq!(case.waiting(), [ChangeKind::Disable; 6]);
        assert!(!case.changes().contains(&ChangeKind::Adopt));
    }
}

#[test]
fn joining_a_group_does_not_void_the_confirmation_that_takes_access() {
    for is_disabled in [false, true] {
        let mut case = Case::company(6);
        for entry in &mut case.entries {
            entry.has_unclear_status = is_disabled;
            entry.groups.clear();
        }
        let digest = case.report().digest.expect("a hold");

        case.entries[0].groups = names(&["choir"]);

        assert_eq!(case.report().digest, Some(digest));
    }
}

#[test]
fn confirmation_covers_the_address_of_a_new_account_but_not_its_display_name() {
    let digest = |entry| Case { is_first_run: true, ..Case::new([entry], []) }.report().digest;

    assert_ne!(digest(impostor("ada", "eve")), digest(entry("ada")));
    assert_eq!(digest(Entry { display_name: Some("Ada".to_owned()), ..entry("ada") }), digest(entry("ada")));
}
