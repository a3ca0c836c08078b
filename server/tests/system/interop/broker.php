<?php
// Sends what idp-id-broker sends to its MFA service, by the same library, Guzzle, with the same options. Postern is at
// BASE, and KEY and SECRET are the broker's. The test has the phone and the security keys: each line of standard output
// is a question to it, and each line of standard input an answer.

require 'GuzzleHttp/autoload.php';

$headers = [
    'X-MFA-APIKey' => getenv('KEY'),
    'X-MFA-APISecret' => getenv('SECRET'),
    'Content-type' => 'application/json',
    'User-Agent' => 'idp-id-broker',
];
$client = new GuzzleHttp\Client(['base_uri' => getenv('BASE'), 'timeout' => 30, 'headers' => $headers]);

function call(string $method, string $path, array $body = [], array $extra_headers = []): array
{
    global $client, $headers;
    $options = ['json' => $body, 'headers' => array_merge($headers, $extra_headers)];
    return json_decode($client->request($method, $path, $options)->getBody()->getContents(), true) ?? [];
}

// The broker takes 400 and 401 for a wrong code, and fails with anything else.
function validates(string $uuid, string $code): bool
{
    try {
        call('POST', "totp/$uuid/validate", ['code' => $code]);
        return true;
    } catch (GuzzleHttp\Exception\ClientException $error) {
        if (in_array($error->getCode(), [400, 401])) {
            return false;
        }
        throw $error;
    }
}

function ask(array $question)
{
    echo json_encode($question), "\n";
    return json_decode(fgets(STDIN), true);
}

function expect(bool $condition, string $message): void
{
    if (!$condition) {
        throw new Exception($message);
    }
}

function user_headers(?string $uuid, string $origin = 'https://login.shop.example'): array
{
    $fields = [
        'x-mfa-RPDisplayName' => 'Shop',
        'x-mfa-RPID' => 'shop.example',
        'x-mfa-RPOrigin' => $origin,
        'x-mfa-Username' => 'byron',
        'x-mfa-UserDisplayName' => 'Lord Byron',
    ];
    return $uuid === null ? $fields : $fields + ['x-mfa-UserUUID' => $uuid];
}

function log_in(string $uuid): string
{
    $answer = ask(['get' => call('POST', 'webauthn/login', [], user_headers($uuid))]);
    return call('PUT', 'webauthn/login', $answer, user_headers($uuid))['key_handle_hash'];
}

// Imported users.
['totp' => $phone, 'keys' => $users] = ask(['users' => true]);
expect(!validates($phone['uuid'], '12345'), 'a code of five digits');
$code = ask(['code' => $phone['totpKey']]);
expect(validates($phone['uuid'], $code), 'a right code');
expect(!validates($phone['uuid'], $code), 'the same code again');
foreach ($users as $uuid) {
    log_in($uuid);
}

// New users.
$enrolment = call('POST', 'totp', ['issuer' => 'Shop', 'label' => 'byron@shop.example']);
expect(validates($enrolment['uuid'], ask(['code' => $enrolment['totpKey']])), 'the first code');
call('DELETE', 'totp/' . $enrolment['uuid']);

$enrolment = call('POST', 'webauthn/register', [], user_headers(null));
$registered = call('PUT', 'webauthn/register', ask(['create' => $enrolment]), user_headers($enrolment['uuid']));
expect(log_in($enrolment['uuid']) === $registered['key_handle_hash'], 'the new key');
// At a removal the broker knows no origin.
call('DELETE', 'webauthn/credential/' . $registered['key_handle_hash'], [], user_headers($enrolment['uuid'], ''));
call('DELETE', 'webauthn/user', [], user_headers($enrolment['uuid'], ''));
