//! The people, groups and applications of the sample company. Their names and descriptions are not translated, just
//! like anything that a real admin enters.

use postern_core::model::Role;

use self::Method::{App, Email, Passkey, Token};

/// The name of the sample company.
pub const NAME: &str = "Alder & Finch";

/// A domain that is reserved for examples (RFC 2606 §2).
pub(super) const DOMAIN: &str = "alder-finch.example";

/// The employee whose account the demo's first visitor uses. She has a hardware token rather than an authenticator app,
/// because an app would give a new code only every 30 seconds. She also has a simulated passkey (the demo key), so that
/// she can reach level 3.
pub const EMPLOYEE: &str = "Zoë Martin";

pub(super) const EMPLOYEE_PROFILE: Person = Person::new(EMPLOYEE, "zoe", "finance", Token, 28);

/// The length of the company's simulated history, in days.
pub(super) const HISTORY_DAYS: u64 = 30;

/// The group that everybody is in.
pub(super) const STAFF: &str = "staff";

pub(super) struct Group {
    pub name: &'static str,
    pub description: &'static str,
}

pub(super) const GROUPS: [Group; 6] = [
    Group { name: STAFF, description: "All employees" },
    Group { name: "engineering", description: "Developers and designers" },
    Group { name: "finance", description: "Accounting and payroll" },
    Group { name: "it", description: "Administrators and the help desk" },
    Group { name: "sales", description: "Sales and marketing" },
    Group { name: "support", description: "Customer support" },
];

pub(super) struct Application {
    /// Identifies the application in its URL.
    pub slug: &'static str,
    pub name: &'static str,
    pub description: &'static str,
    /// The groups that the application admits. If this is empty, it admits every account, so that visitors can try it
    /// with an account of their own.
    pub groups: &'static [&'static str],
    pub level: u8,
    /// If set, a factor must have been verified within this many seconds.
    pub fresh: Option<u64>,
}

pub(super) const BANKING: &str = "banking";
pub(super) const WIKI: &str = "wiki";
pub(super) const PAYROLL: &str = "payroll";
/// The application that is scheduled to require a higher level soon.
pub(super) const REPORTS: &str = "reports";

/// The applications that visitors can open. All use OpenID Connect.
pub(super) static APPLICATIONS: [Application; 9] = [
    Application::new(BANKING, "Banking", "Payments and statements", &["finance"], 3),
    Application::new("canteen", "Canteen", "This week’s menu", &[], 1),
    Application::new("chat", "Chat", "Team messages", &[STAFF], 2),
    Application::new("customers", "Customers", "Contacts and tickets", &["sales", "support"], 2),
    Application::new("expenses", "Expenses", "Claims and receipts", &[STAFF], 2),
    Application { fresh: Some(300), ..Application::new(PAYROLL, "Payroll", "Salaries and payslips", &["finance"], 2) },
    Application::new(REPORTS, "Reports", "Sales and budgets", &["finance", "sales"], 2),
    Application::new("source-code", "Source code", "Repositories and reviews", &["engineering", "it"], 3),
    Application::new(WIKI, "Wiki", "Handbook and guides", &[STAFF], 1),
];

impl Application {
    const fn new(
        slug: &'static str,
        name: &'static str,
        description: &'static str,
        groups: &'static [&'static str],
        level: u8,
    ) -> Self {
        Self { slug, name, description, groups, level, fresh: None }
    }

    pub fn admits(&self, person: &Person) -> bool {
        self.groups.is_empty() || self.groups.contains(&STAFF) || self.groups.contains(&person.team)
    }
}

/// An application behind a reverse proxy. It is only for the console to show, because the demo has no proxy.
pub(super) static MONITORING: Application =
    Application::new("monitoring", "Monitoring", "Dashboards and alerts", &["engineering", "it"], 2);

/// An application that uses RADIUS. It is only for the console to show, and visitors cannot open it.
pub(super) static VPN: Application = Application::new("vpn", "VPN", "The office network", &["sales", "support"], 2);

/// Accounts at other sites. The demo's employee can get the codes of both, and needs her passkey for the first.
pub(super) static SHARED_ACCOUNTS: [Application; 2] = [
    Application::new("registrar", "Domain registrar", "Our domain names", &["finance", "it"], 3),
    Application::new("supplies", "Office supplies", "Paper, toner and coffee", &[STAFF], 2),
];

/// A person's strongest way to sign in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Method {
    Email,
    App,
    Token,
    Passkey,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    /// Has not accepted the invitation yet.
    Invited,
    Active,
    Disabled {
        days_ago: u64,
    },
}

pub(super) struct Person {
    pub name: &'static str,
    /// The part of the address before the `@`.
    pub mailbox: &'static str,
    /// The group of the person's team. Everybody is also in [`STAFF`].
    pub team: &'static str,
    pub method: Method,
    pub invited_days_ago: u64,
    pub status: Status,
    /// The person's role in the console. Anybody with a role must use [`Method::Passkey`].
    pub role: Option<Role>,
}

impl Person {
    const fn new(
        name: &'static str,
        mailbox: &'static str,
        team: &'static str,
        method: Method,
        invited_days_ago: u64,
    ) -> Self {
        Self { name, mailbox, team, method, invited_days_ago, status: Status::Active, role: None }
    }

    pub const fn groups(&self) -> [&'static str; 2] {
        [STAFF, self.team]
    }

    const fn with_role(self, role: Role) -> Self {
        Self { role: Some(role), ..self }
    }

    const fn with_status(self, status: Status) -> Self {
        Self { status, ..self }
    }
}

pub(super) static PEOPLE: [Person; 43] = [
    Person::new("Ada Okafor", "ada", "it", Passkey, 29).with_role(Role::Administrator),
    Person::new("Henrik Lund", "henrik", "it", Passkey, 29).with_role(Role::Administrator),
    Person::new("Priya Nair", "priya", "it", Passkey, 29).with_role(Role::HelpDesk),
    EMPLOYEE_PROFILE,
    Person::new("Bruno Keller", "bruno", "finance", Passkey, 28),
    Person::new("Carmen Ruiz", "carmen", "finance", App, 28),
    Person::new("Ingrid Solberg", "ingrid", "finance", Passkey, 28).with_role(Role::Auditor),
    Person::new("Tomasz Wójcik", "tomasz", "finance", App, 28),
    Person::new("Yusuf Demir", "yusuf", "finance", Token, 27),
    Person::new("Aiko Tanaka", "aiko", "engineering", Passkey, 29),
    Person::new("Daniel Mensah", "daniel", "engineering", Passkey, 29),
    Person::new("Elena Petrova", "elena", "engineering", Passkey, 29),
    Person::new("Felix Brandt", "felix", "engineering", App, 29),
    Person::new("Grace Liu", "grace", "engineering", Passkey, 29),
    Person::new("Ivan Horvat", "ivan", "engineering", Passkey, 28),
    Person::new("Leila Haddad", "leila", "engineering", Passkey, 28),
    Person::new("Mateo Silva", "mateo", "engineering", Passkey, 28),
    Person::new("Nora Lindqvist", "nora", "engineering", Passkey, 27),
    Person::new("Omar Farouk", "omar", "engineering", App, 27),
    Person::new("Sanjay Rao", "sanjay", "engineering", Passkey, 15),
    Person::new("Wen Zhao", "wen", "engineering", Passkey, 8),
    Person::new("Amara Diallo", "amara", "sales", Passkey, 26),
    Person::new("Chloé Dubois", "chloe", "sales", App, 26),
    Person::new("Diego Herrera", "diego", "sales", App, 26),
    Person::new("Emma Walsh", "emma", "sales", Passkey, 26),
    Person::new("Jonas Weber", "jonas", "sales", App, 26),
    Person::new("Katarina Novak", "katarina", "sales", App, 25),
    Person::new("Liam O’Connor", "liam", "sales", Email, 25),
    Person::new("Marta Costa", "marta", "sales", Passkey, 25),
    Person::new("Victor Hansen", "victor", "sales", App, 25).with_status(Status::Disabled { days_ago: 6 }),
    Person::new("Beatriz Almeida", "beatriz", "support", App, 24),
    Person::new("Farah Aziz", "farah", "support", Passkey, 24),
    Person::new("George Adeyemi", "george", "support", Token, 24),
    Person::new("Hana Kim", "hana", "support", Passkey, 24),
    Person::new("Jamal Carter", "jamal", "support", App, 24),
    Person::new("Lucia Romano", "lucia", "support", App, 23),
    Person::new("Noah Visser", "noah", "support", Email, 23),
    Person::new("Rosa Jiménez", "rosa", "support", App, 23),
    Person::new("Samuel Eze", "samuel", "support", App, 12),
    Person::new("Thea Nilsen", "thea", "support", Email, 4),
    Person::new("Pavel Dvořák", "pavel", "engineering", Email, 2).with_status(Status::Invited),
    Person::new("Sofia Marino", "sofia", "sales", Email, 1).with_status(Status::Invited),
    Person::new("Uma Patel", "uma", "support", Email, 1).with_status(Status::Invited),
];
