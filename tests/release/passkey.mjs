// Plays a browser with one ES256 passkey, which it keeps in a file. The bytes are laid out as WebAuthn specifies.
// Usage: node passkey.mjs add FILE LINK    signs in by a link of "mandala console", and adds a new passkey
//        node passkey.mjs sign-in FILE     signs in with the passkey, and prints the session as JSON
import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import '../agents/clients/localhost.mjs';

const USER_PRESENT_AND_VERIFIED = 0x05;
const HAS_CREDENTIAL = 0x40;

const hex = (text) => Buffer.from(text, 'hex');
const sha256 = (data) => createHash('sha256').update(data).digest();
const clientData = (type, challenge, origin) => Buffer.from(JSON.stringify({ type, challenge, origin }));

// The signature counter stays 0, as with synced passkeys.
const authenticatorData = (rpId, flags) => Buffer.concat([sha256(rpId), Buffer.of(flags), Buffer.alloc(4)]);

async function post(origin, path, body, token) {
  const response = await fetch(origin + path, {
    method: 'POST',
    headers: { origin, 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(30_000),
  });
  if (!response.ok) throw new Error(`${path} answered ${response.status}: ${await response.text()}`);
  return response.json();
}

// Returns the CBOR of {fmt: "none", attStmt: {}, authData}.
function attestation(rpId, id, publicKey) {
  const { x, y } = publicKey.export({ format: 'jwk' });
  const coseKey = [hex('a5010203262001215820'), Buffer.from(x, 'base64url'), hex('225820'), Buffer.from(y, 'base64url')];
  const aaguid = Buffer.alloc(16);
  const header = authenticatorData(rpId, USER_PRESENT_AND_VERIFIED | HAS_CREDENTIAL);
  const authData = Buffer.concat([header, aaguid, Buffer.of(0, id.length), id, ...coseKey]);
  return Buffer.concat([hex('a363666d74646e6f6e656761747453746d74a068617574684461746158'), Buffer.of(authData.length), authData]);
}

async function add(file, link) {
  const { origin, hash } = new URL(link);
  const { token } = await post(origin, '/v2/sign-in/link', { code: hash.replace('#code=', '') });
  const { challenge, rpId } = await post(origin, '/v2/passkeys/challenges', {}, token);
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const id = randomBytes(32);
  const credential = {
    name: 'laptop',
    challenge,
    clientDataJSON: clientData('webauthn.create', challenge, origin).toString('base64url'),
    attestationObject: attestation(rpId, id, publicKey).toString('base64url'),
  };
  await post(origin, '/v2/passkeys', credential, token);
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' });
  writeFileSync(file, JSON.stringify({ origin, rpId, credentialId: id.toString('base64url'), key }));
}

async function signIn(file) {
  const { origin, rpId, credentialId, key } = JSON.parse(readFileSync(file, 'utf8'));
  const { challenge, rpId: requestedRpId } = await post(origin, '/v2/sign-in/challenges', {});
  if (requestedRpId !== rpId) throw new Error(`The passkey is for ${rpId}, but the console asks for one of ${requestedRpId}.`);
  const client = clientData('webauthn.get', challenge, origin);
  const data = authenticatorData(rpId, USER_PRESENT_AND_VERIFIED);
  const session = await post(origin, '/v2/sign-in/passkey', {
    challenge,
    credentialId,
    clientDataJSON: client.toString('base64url'),
    authenticatorData: data.toString('base64url'),
    signature: sign('sha256', Buffer.concat([data, sha256(client)]), key).toString('base64url'),
  });
  console.log(JSON.stringify(session));
}

const [command, ...operands] = process.argv.slice(2);
await { add, 'sign-in': signIn }[command](...operands);
