//! Measures the memory that heavy work leaves behind: makes 40 sets of recovery codes at once, each for its own
//! network, and prints the peak resident size of the process (`VmHWM`, in KiB). Run it by hand: `cargo run --release
//! --example work_memory`.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use postern::workers::Workers;
use postern_core::model::{Network, StretchCost};
use postern_core::port::{BlockingPool, WorkError, WorkOrder, WorkPriority};
use postern_core::seal::stretch;

const AT_ONCE: u32 = 40;
/// The number of codes in a set.
const CODES: u8 = 10;

fn high_water() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    status.lines().find(|line| line.starts_with("VmHWM")).unwrap_or("VmHWM: unknown").to_owned()
}

fn make_set() {
    for number in 0..CODES {
        if let Err(error) = stretch(&[number; 16], &[number; 16], StretchCost::PRESENT) {
            println!("{error}");
        }
    }
}

#[tokio::main]
async fn main() -> std::io::Result<()> {
    println!("before: {}", high_water());
    let workers: Arc<dyn BlockingPool> = Arc::new(Workers::per_core()?);
    let renewals = (0..AT_ONCE).map(|number| {
        let network = Network::from(IpAddr::V4(Ipv4Addr::from(0x0a00_0000 + number)));
        let workers = Arc::clone(&workers);
        tokio::spawn(async move { workers.answer(WorkOrder::new(WorkPriority::Creation, network), make_set).await })
    });
    let mut refused = 0;
    for renewal in renewals.collect::<Vec<_>>() {
        if matches!(renewal.await, Ok(Err(WorkError::ShareExceeded | WorkError::QueueFull))) {
            refused += 1;
        }
    }
    println!("after {AT_ONCE} at once, {refused} of them refused: {}", high_water());
    Ok(())
}
