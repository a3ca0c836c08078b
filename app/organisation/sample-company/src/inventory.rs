//! The company's hardware tokens: one for each person who uses one, and a few spares.

use std::collections::BTreeMap;

use postern_core::model::Secret;
use postern_identity::hardware_tokens::TokenSeed;
use postern_management::Result;
use postern_management::SeedFile;
use postern_walkthrough::devices::token::simulated_token;

use super::company::{Method, PEOPLE};
use super::simulation::{Simulation, UseCases};

const SPARE_TOKENS: usize = 3;
const FIRST_SERIAL: u32 = 1001;

/// The length of a seed, as recommended by RFC 4226 §4.
const SEED_BYTES: usize = 20;

/// Imports the company's tokens. Returns each person's token, by their name.
pub(super) async fn import_tokens(simulation: &Simulation) -> Result<BTreeMap<&'static str, TokenSeed>> {
    let holders: Vec<_> = PEOPLE.iter().filter(|it| it.method == Method::Token).map(|it| it.name).collect();
    let tokens = import_new_tokens(simulation, holders.len() + SPARE_TOKENS).await?;
    Ok(holders.into_iter().zip(tokens).collect())
}

/// Imports tokens under serial numbers that are not taken yet.
pub(super) async fn import_new_tokens(simulation: &Simulation, count: usize) -> Result<Vec<TokenSeed>> {
    let UseCases { admin, hardware_tokens, .. } = &simulation.use_cases;

    let mut tokens = Vec::new();
    let mut number = FIRST_SERIAL;
    while tokens.len() < count {
        let serial = format!("AF-{number}");
        if hardware_tokens.load(&serial).await?.is_none() {
            tokens.push(new_token(simulation, serial));
        }
        number += 1;
    }

    admin.hardware_tokens().add_tokens(SeedFile { tokens: tokens.clone(), ..SeedFile::default() }).await?;
    Ok(tokens)
}

fn new_token(simulation: &Simulation, serial: String) -> TokenSeed {
    let mut seed = vec![0; SEED_BYTES];
    simulation.backend.entropy.fill(&mut seed);
    simulated_token(serial, Secret::new(seed))
}
