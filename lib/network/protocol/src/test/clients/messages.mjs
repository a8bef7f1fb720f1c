// Signs and checks messages with Node.js and ajv, sharing no code with Mandala but the schemas.
import { createPublicKey, sign, verify } from 'node:crypto'
import { publicKeyFromRaw } from '@libp2p/crypto/keys'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import Ajv from 'ajv'

const FLOATS = new Set(['reward', 'tokens_processed', 'energy_kwh_estimate', 'latency_ms', 'total_memory_gb', 'memory_gb', 'min_vram_gb',
  'min_ram_gb', 'max_tokens_per_window'])
const KEY_MEMBERS = { receipt: 'executor_pubkey', manifest: 'issuer_pubkey' }
const ajv = new Ajv()

function float (number) {
  const size = Math.abs(number)
  if (size !== 0 && (size < 1e-5 || size >= 1e16)) return number.toExponential().replace('e+', 'e')
  return Number.isInteger(number) ? `${number}.0` : `${number}`
}

function canonical (value, name) {
  if (Array.isArray(value)) return `[${value.map(entry => canonical(entry))}]`
  if (typeof value === 'number' && FLOATS.has(name)) return float(value)
  if (value === null || typeof value !== 'object') return JSON.stringify(value)
  const names = Object.keys(value).sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)))
  return `{${names.map(member => `${JSON.stringify(member)}:${canonical(value[member], member)}`)}}`
}

function preimage (kind, { type, signature, ...members }) {
  const defaults = kind === 'work_offer' ? { mode: 'batch', requirements: {}, policy_refs: [] } : {}
  return Buffer.from(canonical(kind === 'manifest' ? members : { ...defaults, ...members, signature: '' }))
}

export function addSchemas (byKind) {
  for (const [kind, schema] of Object.entries(byKind)) ajv.addSchema(schema, kind)
}

export function signed (kind, body, privateKey, publicHex) {
  const named = { ...body, [KEY_MEMBERS[kind] ?? 'pubkey']: publicHex }
  return { ...named, signature: sign(null, preimage(kind, named), privateKey).toString('hex') }
}

// What is wrong with a signed message of this author.
export function problems (kind, body, author) {
  if (!ajv.validate(kind, body)) return [ajv.errorsText()]
  const raw = Buffer.from(body[KEY_MEMBERS[kind] ?? 'pubkey'] ?? '', 'hex')
  if (raw.length !== 32) return ['it is not signed']
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: raw.toString('base64url') } })
  const found = []
  if (!verify(null, preimage(kind, body), key, Buffer.from(body.signature, 'hex'))) found.push('the signature is wrong')
  if (author && peerIdFromPublicKey(publicKeyFromRaw(raw)).toString() !== author) found.push("the key is not the author's")
  return kind === 'acknowledgment' ? [...found, ...problems('receipt', body.receipt)] : found
}
