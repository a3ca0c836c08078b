//! Passes bytes between the LDAP server and `ldap3`, and checks each of the server's messages on the way.
//!
//! The parser of `ldap3` is recursive and has no limits. A deeply nested message would overflow the stack, which aborts
//! the whole process, and a huge one would exhaust the memory. `ldap3` therefore talks to this relay through a pair of
//! Unix sockets, and sees only messages that have passed the check.

use std::io;

use postern_directory::{ReadError, ReadErrorKind};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;

/// How deeply the values of a message may be nested. An entry needs five levels.
const MAX_DEPTH: usize = 32;

/// The size limit of a message. It is enough for a group with 200,000 members.
const MAX_BYTES: usize = 64 << 20;

/// How many values a message may have. An empty value takes two bytes in a message, but far more once it is parsed.
const MAX_VALUES: usize = 1_000_000;

// The encoding of a value's tag and length (X.690 §8.1).
const SEQUENCE: u8 = 0x30;
const CONSTRUCTED: u8 = 0x20;
const LONG_FORM: u8 = 0x80;

/// Why a message is refused.
type Flaw = &'static str;

const WRONG_LENGTH: Flaw = "a value has an impossible length";

/// Relays until either side hangs up, and then closes both connections.
///
/// # Errors
///
/// Fails if a message of the server is refused. A broken connection is no error here, because `ldap3` reports it.
pub(super) async fn run(server: impl AsyncRead + AsyncWrite, mut client: UnixStream) -> Result<(), ReadError> {
    let (from_server, mut to_server) = tokio::io::split(server);
    let (mut from_client, to_client) = client.split();
    let requests = async {
        tokio::io::copy(&mut from_client, &mut to_server).await?;
        to_server.shutdown().await
    };

    tokio::select! {
        end = pass_answers(BufReader::new(from_server), to_client) => {
            end.map_or(Ok(()), |flaw| Err(ReadError::new(ReadErrorKind::MalformedAnswer, flaw)))
        }
        _ = requests => Ok(()),
    }
}

/// Passes on the server's messages until one has a flaw, and returns that flaw.
async fn pass_answers(mut server: impl AsyncRead + Unpin, mut client: impl AsyncWrite + Unpin) -> io::Result<Flaw> {
    loop {
        let mut message = vec![0; 2];
        server.read_exact(&mut message).await?;
        if message[0] != SEQUENCE {
            return Ok("a message does not begin with a sequence");
        }
        message.resize(2 + usize::from(message[1].saturating_sub(LONG_FORM)), 0);
        server.read_exact(&mut message[2..]).await?;

        let Some((length, _)) = split_length(&message[1..]).filter(|(length, _)| *length <= MAX_BYTES) else {
            return Ok("a message is too large");
        };
        let start = message.len();
        message.resize(start + length, 0);
        server.read_exact(&mut message[start..]).await?;

        if let Err(flaw) = check_values(&message, 0, &mut 0) {
            return Ok(flaw);
        }
        client.write_all(&message).await?;
    }
}

/// Checks the values in `bytes`, which are nested `depth` levels deep, and adds their number to `count`.
fn check_values(mut bytes: &[u8], depth: usize, count: &mut usize) -> Result<(), Flaw> {
    if depth > MAX_DEPTH {
        return Err("a message is nested too deeply");
    }

    while let Some((tag, rest)) = bytes.split_first() {
        *count += 1;
        if *count > MAX_VALUES {
            return Err("a message has too many values");
        }

        let (length, rest) = split_length(rest).ok_or(WRONG_LENGTH)?;
        let (content, rest) = rest.split_at_checked(length).ok_or(WRONG_LENGTH)?;
        if tag & CONSTRUCTED != 0 {
            check_values(content, depth + 1, count)?;
        }
        bytes = rest;
    }
    Ok(())
}

/// Returns the length that is encoded at the start of `bytes`, and the bytes after it.
fn split_length(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let (&first, rest) = bytes.split_first()?;
    if first < LONG_FORM {
        return Some((first.into(), rest));
    }

    let (digits, rest) = rest.split_at_checked((first - LONG_FORM).into())?;
    let length =
        digits.iter().try_fold(0_usize, |length, &digit| length.checked_mul(256)?.checked_add(digit.into()))?;
    Some((length, rest))
}
