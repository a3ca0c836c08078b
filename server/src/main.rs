//! The `postern` binary.

/// Requests allocate often, and mimalloc is faster at it than the system's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    postern_cli::main(&postern::Postern)
}
