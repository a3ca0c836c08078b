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

function call(string $method, string $path, array $body = [], array $more = []): array
{
    global $client, $headers;
    $options = ['json' => $body, 'headers' => array_merge($headers, $more)];
    return json_decode($client->request($method, $path, $options)->getBody()->getContents(), true) ?? [];
}

// The broker takes 400 and 401 for a wrong code, and fails with anything else.
function validates(string $uuid, string $code): bool
{
    try {
        call('POST', "totp/$uuid/validate", ['code' => $code]);
        return true;
    } catch (GuzzleHttp\Exception\ClientException $refused) {
        if (in_array($refused->getCode(), [400, 401])) {
            return false;
        }
        throw $refused;
    }
}

function ask(array $question)
{
    echo json_encode($question), "\n";
    return json_decode(fgets(STDIN), true);
}

function expect(bool $is_so, string $what): void
{
    if (!$is_so) {
        throw new Exception($what);
    }
}

function of_user(?string $uuid, string $origin = 'https://login.shop.example'): array
{
    $named = [
        'x-mfa-RPDisplayName' => 'Shop',
        'x-mfa-RPID' => 'shop.example',
        'x-mfa-RPOrigin' => $origin,
        'x-mfa-Username' => 'byron',
        'x-mfa-UserDisplayName' => 'Lord Byron',
    ];
    return $uuid === null ? $named : $named + ['x-mfa-UserUUID' => $uuid];
}

function logs_in(string $uuid): string
{
    $answer = ask(['get' => call('POST', 'webauthn/login', [], of_user($uuid))]);
    return call('PUT', 'webauthn/login', $answer, of_user($uuid))['key_handle_hash'];
}

// Users of before.
['totp' => $phone, 'keys' => $users] = ask(['users' => true]);
expect(!validates($phone['uuid'], '12345'), 'a code of five digits');
$code = ask(['code' => $phone['totpKey']]);
expect(validates($phone['uuid'], $code), 'a right code');
expect(!validates($phone['uuid'], $code), 'the same code again');
foreach ($users as $uuid) {
    logs_in($uuid);
}

// New ones.
$begun = call('POST', 'totp', ['issuer' => 'Shop', 'label' => 'byron@shop.example']);
expect(validates($begun['uuid'], ask(['code' => $begun['totpKey']])), 'the first code');
call('DELETE', 'totp/' . $begun['uuid']);

$begun = call('POST', 'webauthn/register', [], of_user(null));
$made = call('PUT', 'webauthn/register', ask(['create' => $begun]), of_user($begun['uuid']));
expect(logs_in($begun['uuid']) === $made['key_handle_hash'], 'the new key');
// At a removal the broker knows no origin.
call('DELETE', 'webauthn/credential/' . $made['key_handle_hash'], [], of_user($begun['uuid'], ''));
call('DELETE', 'webauthn/user', [], of_user($begun['uuid'], ''));
