//! Reads Portable Symmetric Key Containers (PSKC, RFC 6030): plain, or encrypted with AES by a transport key or a
//! password. Elements are matched by their local names, because vendors disagree about namespaces.

use std::collections::BTreeSet;

use aes::cipher::block_padding::Iso10126;
use aes::cipher::consts::U16;
use aes::cipher::{BlockCipherDecrypt, BlockModeDecrypt as _, KeyInit, KeyIvInit as _};
use aes::{Aes128, Aes192, Aes256};
use data_encoding::BASE64;
use hmac::{Hmac, Mac};
use postern_core::model::{Secret, Timestamp};
use roxmltree::{Document, Node, ParsingOptions};
use sha1::Sha1;
use sha2::{Sha256, Sha512};

use postern_identity::hardware_tokens::TokenSeed;

use super::seed::{SeedEncoding, SeedFields, SeedFile};
use postern_identity::import::{FileProblem, MAX_ROWS, invalid, quoted};

const NAMESPACE: &str = "urn:ietf:params:xml:ns:keyprov:pskc";

/// The maximum number of XML nodes. A key takes about 60, and a real file of the maximum size about a million.
const MAX_NODES: u32 = 2_000_000;

/// The maximum number of attributes of an element, and of namespace prefixes in a file. Real files have fewer than 10.
const MAX_ATTRIBUTES: usize = 32;

/// The maximum length of an attribute's value, in bytes.
const MAX_ATTRIBUTE_BYTES: usize = 1024;

/// The maximum number of PBKDF2 iterations. `python-pskc` uses 100,000.
const MAX_ITERATIONS: u32 = 1_000_000;

type Bytes = Secret<Vec<u8>>;

/// Reads the tokens in a PSKC file. A file with a document type declaration (DTD) is refused, which prevents XML entity
/// expansion attacks.
pub(super) fn read(text: &str, password: &str, now: Timestamp) -> Result<SeedFile, Vec<FileProblem>> {
    let whole_file = |reason| vec![FileProblem::new("", reason)];
    if !has_bounded_attributes(text) {
        return Err(whole_file(t!("import-too-many-attributes", count = MAX_ATTRIBUTES, bytes = MAX_ATTRIBUTE_BYTES)));
    }

    let options = ParsingOptions { nodes_limit: MAX_NODES, ..ParsingOptions::default() };
    let document = Document::parse_with_options(text, options).map_err(|error| match error {
        roxmltree::Error::NodesLimitReached => whole_file(t!("import-too-many-nodes", count = MAX_NODES)),
        _ => whole_file(t!("import-not-xml", line = error.pos().row.to_string())),
    })?;
    let root = document.root_element();
    if !root.has_tag_name((NAMESPACE, "KeyContainer")) {
        return Err(whole_file(unsupported(root.tag_name().namespace().unwrap_or(root.tag_name().name()))));
    }

    let keys = Keys::new(root, password).map_err(whole_file)?;
    let packages: Vec<_> = root.children().filter(|node| node.tag_name().name() == "KeyPackage").collect();
    if packages.is_empty() || packages.len() > MAX_ROWS {
        return Err(if packages.is_empty() {
            whole_file(t!("import-empty"))
        } else {
            vec![FileProblem::too_many_rows()]
        });
    }

    let serial_of = |package| text_at(package, &["DeviceInfo", "SerialNo"]);
    let mut serials: Vec<_> = packages.iter().filter_map(|package| serial_of(*package)).collect();
    serials.sort_unstable();

    let mut file = SeedFile::default();
    let mut problems = Vec::new();
    for package in packages {
        let Some(key) = find(package, &["Key"]) else {
            file.skipped.push(FileProblem::new(serial_of(package).unwrap_or_default(), invalid("Key")));
            continue;
        };

        let id = key.attribute("Id").unwrap_or_default();
        // A device with several slots has several keys under one serial number, so the key's id is appended to tell
        // them apart.
        let is_shared = |serial| serials.get(serials.partition_point(|it| *it < serial) + 1) == Some(&serial);
        let serial = match serial_of(package) {
            Some(serial) if is_shared(serial) => format!("{serial}-{id}"),
            serial => serial.unwrap_or(id).to_owned(),
        };

        let kind = algorithm(key).to_ascii_lowercase();
        let expiry = text_at(key, &["Policy", "ExpiryDate"]).map(parse_expiry);
        if !["totp", "hotp"].contains(&kind.as_str()) {
            file.skipped.push(FileProblem::new(&serial, unsupported(&kind)));
        } else if expiry == Some(None) {
            problems.push(FileProblem::new(&serial, invalid("ExpiryDate")));
        } else if expiry.flatten().is_some_and(|expiry| expiry <= now) {
            file.skipped.push(FileProblem::new(&serial, t!("import-token-expired")));
        } else {
            match keys.read_token(key, &serial, &kind) {
                Ok(token) => file.tokens.push(token),
                Err(reason) => problems.push(FileProblem::new(&serial, reason)),
            }
        }
    }

    if problems.is_empty() { Ok(file) } else { Err(problems) }
}

/// Checks the limits on attributes, before the parser sees the text. The parser compares each attribute of an element
/// with all others, and copies all namespaces in scope for each element that declares one, which takes quadratic time.
///
/// A value cannot contain `<`, so all attributes of an element lie between two of them. Text that only looks like an
/// attribute is counted too.
fn has_bounded_attributes(text: &str) -> bool {
    let mut prefixes = BTreeSet::new();
    for tag in text.split('<') {
        let mut count = 0;
        for (index, _) in tag.match_indices('=') {
            let mut rest = tag[index + 1..].trim_start().chars();
            let Some(quote @ ('"' | '\'')) = rest.next() else { continue };
            let value = rest.as_str().split(quote).next().unwrap_or_default();
            let name = tag[..index].split_whitespace().next_back().unwrap_or_default();

            prefixes.extend(name.strip_prefix("xmlns:"));
            count += 1;
            if count > MAX_ATTRIBUTES || prefixes.len() > MAX_ATTRIBUTES || value.len() > MAX_ATTRIBUTE_BYTES {
                return false;
            }
        }
    }

    true
}

/// Parses an `xs:dateTime`. If it has no time zone, the key is valid until the end of that day in UTC.
fn parse_expiry(text: &str) -> Option<Timestamp> {
    text.parse().ok().or_else(|| format!("{}T23:59:59Z", text.get(..10)?).parse().ok())
}

/// The keys that encrypt and authenticate the values in a PSKC file (RFC 6030 §6).
struct Keys<'a> {
    transport: Bytes,
    /// The name of the MAC algorithm, and its key.
    mac: Option<(&'a str, Bytes)>,
}

impl<'a> Keys<'a> {
    fn new(root: Node<'a, '_>, password: &str) -> Result<Self, String> {
        if find(root, &["EncryptionKey", "X509Data"]).is_some() {
            return Err(unsupported("RSA"));
        }
        if password.is_empty() && root.descendants().any(|node| node.tag_name().name() == "EncryptedValue") {
            return Err(t!("import-password-needed"));
        }

        let transport = match find(root, &["EncryptionKey", "DerivedKey", "KeyDerivationMethod"]) {
            Some(method) => derive_key(method, password)?,
            None => SeedEncoding::Hex.decode(password),
        };
        let mut keys = Self { transport, mac: None };

        if let Some(method) = find(root, &["MACMethod"]) {
            let key = find(method, &["MACKey"]).map(|key| keys.decrypt(key)).transpose()?;
            keys.mac = Some((algorithm(method), key.unwrap_or_else(|| keys.transport.clone())));
        }
        Ok(keys)
    }

    fn read_token(&self, key: Node<'_, '_>, serial: &str, kind: &str) -> Result<TokenSeed, String> {
        let secret = find(key, &["Data", "Secret"]).ok_or_else(|| invalid("Secret"))?;
        let seed = match find(secret, &["PlainValue"]) {
            Some(plain) => base64(plain).ok_or_else(|| invalid("Secret"))?,
            None => self.open(secret)?,
        };

        let format = find(key, &["AlgorithmParameters", "ResponseFormat"]);
        if let Some(encoding) = format.and_then(|it| it.attribute("Encoding")).filter(|it| *it != "DECIMAL") {
            return Err(unsupported(encoding));
        }
        let period = self.number(key, "TimeInterval")?;
        let counter = self.number(key, "Counter")?;

        let fields = SeedFields {
            serial,
            seed,
            kind: Some(kind),
            algorithm: text_at(key, &["AlgorithmParameters", "Suite"]),
            digits: format.and_then(|format| format.attribute("Length")),
            period: period.as_deref(),
            counter: counter.as_deref(),
        };
        fields.validate()
    }

    /// Returns the value of a key's numeric field, such as `Counter`, in decimal digits. An encrypted value is a
    /// big-endian integer of any length.
    fn number(&self, key: Node<'_, '_>, name: &str) -> Result<Option<String>, String> {
        let Some(node) = find(key, &["Data", name]) else { return Ok(None) };
        if let Some(plain) = text_at(node, &["PlainValue"]) {
            return Ok(Some(plain.to_owned()));
        }
        let append = |number: u64, byte: &u8| number.checked_mul(256).map(|number| number + u64::from(*byte));
        let number = self.open(node)?.expose().iter().try_fold(0, append).ok_or_else(|| invalid(name))?;
        Ok(Some(number.to_string()))
    }

    /// Authenticates and decrypts a value. AES key wrap detects tampering by itself, but with CBC the value's MAC has
    /// to be checked first (§6.1.1).
    fn open(&self, value: Node<'_, '_>) -> Result<Bytes, String> {
        let encrypted = find(value, &["EncryptedValue"]).ok_or_else(|| invalid(value.tag_name().name()))?;

        if cipher_name(encrypted).ends_with("-cbc") {
            let (name, key) = self.mac.as_ref().ok_or_else(|| invalid("MACMethod"))?;
            let tag = find(value, &["ValueMAC"]).and_then(base64).ok_or_else(|| invalid("ValueMAC"))?;
            let verify = match *name {
                "hmac-sha1" => verify_mac::<Hmac<Sha1>>,
                "hmac-sha256" => verify_mac::<Hmac<Sha256>>,
                "hmac-sha512" => verify_mac::<Hmac<Sha512>>,
                other => return Err(unsupported(other)),
            };
            if !verify(key.expose(), ciphertext(encrypted)?.expose(), tag.expose()) {
                return Err(t!("import-wrong-password"));
            }
        }

        self.decrypt(encrypted)
    }

    /// Decrypts a value with the transport key. A wrong key, wrong padding and a wrong MAC all give the same message,
    /// so that the error cannot be used as a padding oracle.
    fn decrypt(&self, encrypted: Node<'_, '_>) -> Result<Bytes, String> {
        let decrypt = match cipher_name(encrypted) {
            "aes128-cbc" => decrypt_cbc::<Aes128>,
            "aes192-cbc" => decrypt_cbc::<Aes192>,
            "aes256-cbc" => decrypt_cbc::<Aes256>,
            "kw-aes128" => unwrap_key::<Aes128>,
            "kw-aes192" => unwrap_key::<Aes192>,
            "kw-aes256" => unwrap_key::<Aes256>,
            other => return Err(unsupported(other)),
        };
        let plaintext = decrypt(self.transport.expose(), ciphertext(encrypted)?.expose());
        plaintext.map(Secret::new).ok_or_else(|| t!("import-wrong-password"))
    }
}

/// Derives the transport key from a password with PBKDF2 (§6.2).
fn derive_key(method: Node<'_, '_>, password: &str) -> Result<Bytes, String> {
    let parameters = find(method, &["PBKDF2-params"]).ok_or_else(|| unsupported(algorithm(method)))?;
    let number = |name, max: u32| {
        let number = text_at(parameters, &[name]).and_then(|text| text.parse().ok());
        number.filter(|number| (1..=max).contains(number)).ok_or_else(|| invalid(name))
    };

    let salt = find(parameters, &["Salt", "Specified"]).and_then(base64).ok_or_else(|| invalid("Salt"))?;
    let derive = match find(parameters, &["PRF"]).map_or("", algorithm) {
        "" | "hmac-sha1" => pbkdf2::pbkdf2_hmac::<Sha1>,
        "hmac-sha256" => pbkdf2::pbkdf2_hmac::<Sha256>,
        "hmac-sha512" => pbkdf2::pbkdf2_hmac::<Sha512>,
        other => return Err(unsupported(other)),
    };

    let mut key = vec![0; number("KeyLength", 32)? as usize];
    derive(password.as_bytes(), salt.expose(), number("IterationCount", MAX_ITERATIONS)?, &mut key);
    Ok(Secret::new(key))
}

/// Decrypts AES-CBC. `data` is the IV, followed by the ciphertext. The last byte of the padding is its length, and the
/// others are arbitrary (XML Encryption §5.2).
fn decrypt_cbc<C: BlockCipherDecrypt + KeyInit>(key: &[u8], data: &[u8]) -> Option<Vec<u8>> {
    let (iv, ciphertext) = data.split_at_checked(16)?;
    cbc::Decryptor::<C>::new_from_slices(key, iv).ok()?.decrypt_padded_vec::<Iso10126>(ciphertext).ok()
}

/// Unwraps a key as in RFC 3394 §2.2.2. If that fails, tries the padded form in RFC 5649 §4.2, which is used when the
/// key's length is not a multiple of 8.
fn unwrap_key<C: BlockCipherDecrypt<BlockSize = U16> + KeyInit>(key: &[u8], data: &[u8]) -> Option<Vec<u8>> {
    let mut buffer = vec![0; data.len().checked_sub(8).filter(|length| *length > 0)?];
    if let Ok(unwrapped) = aes_kw::AesKw::<C>::new_from_slice(key).ok()?.unwrap_key(data, &mut buffer) {
        return Some(unwrapped.to_vec());
    }
    aes_kw::AesKwp::<C>::new_from_slice(key).ok()?.unwrap_key(data, &mut buffer).ok().map(<[u8]>::to_vec)
}

fn verify_mac<M: Mac + KeyInit>(key: &[u8], data: &[u8], tag: &[u8]) -> bool {
    M::new_from_slice(key).is_ok_and(|mac| mac.chain_update(data).verify_slice(tag).is_ok())
}

fn find<'a, 'i>(node: Node<'a, 'i>, path: &[&str]) -> Option<Node<'a, 'i>> {
    path.iter().try_fold(node, |node, name| node.children().find(|child| child.tag_name().name() == *name))
}

fn text_at<'a>(node: Node<'a, '_>, path: &[&str]) -> Option<&'a str> {
    find(node, path)?.text().map(str::trim).filter(|text| !text.is_empty())
}

/// Returns the last part of a node's `Algorithm` URI, such as `totp` or `aes128-cbc`.
fn algorithm<'a>(node: Node<'a, '_>) -> &'a str {
    node.attribute("Algorithm").and_then(|uri| uri.rsplit([':', '#']).next()).unwrap_or_default()
}

fn cipher_name<'a>(encrypted: Node<'a, '_>) -> &'a str {
    find(encrypted, &["EncryptionMethod"]).map_or("", algorithm).trim_end_matches("-pad")
}

fn ciphertext(encrypted: Node<'_, '_>) -> Result<Bytes, String> {
    find(encrypted, &["CipherData", "CipherValue"]).and_then(base64).ok_or_else(|| invalid("CipherValue"))
}

fn base64(node: Node<'_, '_>) -> Option<Bytes> {
    let text = Secret::new(node.text()?.split_whitespace().collect::<String>());
    BASE64.decode(text.expose().as_bytes()).ok().map(Secret::new)
}

fn unsupported(name: &str) -> String {
    t!("import-unsupported", name = quoted(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_container(content: &str) -> Result<SeedFile, Vec<FileProblem>> {
        let text = format!("<KeyContainer xmlns='{NAMESPACE}'>{content}</KeyContainer>");
        read(&text, "", Timestamp::from_secs(1_700_000_000))
    }

    #[test]
    fn attributes_and_namespaces_are_limited() {
        let repeat = |count: usize, part: fn(usize) -> String| (0..count).map(part).collect::<String>();
        let files = |excess: usize| {
            let count = MAX_ATTRIBUTES + excess;
            [
                format!("<a {}/>", repeat(count, |number| format!("b{number} = '>' "))),
                repeat(count, |number| format!("<a xmlns:p{number}=\"u\">")) + &"</a>".repeat(count),
                format!("<a xmlns:p='{}'/>", "u".repeat(MAX_ATTRIBUTE_BYTES + excess)),
            ]
        };

        for content in files(0) {
            read_container(&format!("<KeyPackage/>{content}")).expect(&content);
        }

        for content in files(1) {
            let problems = read_container(&format!("<KeyPackage/>{content}")).expect_err(&content);
            assert!(problems[0].reason.contains("attributes"), "{problems:?}");
        }
    }

    #[test]
    fn package_without_key_and_key_that_expired_in_local_time_are_listed_as_skipped() {
        let file = read_container(
            "<KeyPackage><DeviceInfo><SerialNo>A</SerialNo></DeviceInfo></KeyPackage>\
             <KeyPackage><Key Id='B' Algorithm='#hotp'>\
             <Policy><ExpiryDate>2022-09-01T00:00:00</ExpiryDate></Policy></Key></KeyPackage>",
        );
        let expected = [FileProblem::new("A", invalid("Key")), FileProblem::new("B", t!("import-token-expired"))];
        assert_eq!(file.expect("a file").skipped, expected);
    }

    #[test]
    fn expiry_date_that_cannot_be_read_is_not_ignored() {
        let file = read_container(
            "<KeyPackage><Key Id='B' Algorithm='#hotp'>\
             <Policy><ExpiryDate>31/08/2022</ExpiryDate></Policy></Key></KeyPackage>",
        );
        assert_eq!(file.expect_err("no date"), [FileProblem::new("B", invalid("ExpiryDate"))]);
    }
}
