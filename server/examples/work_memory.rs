//! Measures the memory use of the worker pool: hashes 40 sets of recovery codes at once, each for its own
//! network, and prints the peak resident size of the process (`VmHWM`, in KiB). Run it by hand: `cargo run --release
//! --example work_memory`.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use postern_core::model::{Argon2Params, Network};
use postern_core::port::{BlockingPool, WorkError, WorkOrder, WorkPriority};
use postern_core::seal::hash_secret;
use postern_platform::workers::Workers;

const CONCURRENT_JOBS: u32 = 40;
const CODES_PER_SET: u8 = 10;

fn peak_rss() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    status.lines().find(|line| line.starts_with("VmHWM")).unwrap_or("VmHWM: unknown").to_owned()
}

fn hash_code_set() {
    for number in 0..CODES_PER_SET {
        if let Err(error) = hash_secret(&[number; 16], &[number; 16], Argon2Params::CURRENT) {
            println!("{error}");
        }
    }
}

#[tokio::main]
async fn main() -> std::io::Result<()> {
    println!("before: {}", peak_rss());
    let workers: Arc<dyn BlockingPool> = Arc::new(Workers::per_core()?);
    let jobs = (0..CONCURRENT_JOBS).map(|number| {
        let network = Network::from(IpAddr::V4(Ipv4Addr::from(0x0a00_0000 + number)));
        let workers = Arc::clone(&workers);
        tokio::spawn(
            async move { workers.execute(WorkOrder::new(WorkPriority::Creation, network), hash_code_set).await },
        )
    });
    let mut rejected = 0;
    for job in jobs.collect::<Vec<_>>() {
        if matches!(job.await, Ok(Err(WorkError::ShareExceeded | WorkError::QueueFull))) {
            rejected += 1;
        }
    }
    println!("after {CONCURRENT_JOBS} at once, {rejected} of them rejected: {}", peak_rss());
    Ok(())
}
