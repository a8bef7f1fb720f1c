// A relay of Nostr, a list of relays and a router that takes manifests, on published packages alone: whether an event or a signature is good, they say.
import { createInterface } from 'node:readline'
import { createServer } from 'node:http'
import { schnorr } from '@noble/curves/secp256k1.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { hexToBytes } from '@noble/hashes/utils.js'
import stringify from 'fast-json-stable-stringify'
import { finalizeEvent, nip19, nip98, verifyEvent } from 'nostr-tools'
import relayCore from '@nostr-relay/core'
import relayCommon from '@nostr-relay/common'
import { WebSocketServer } from 'ws'

const waiting = { event: [], manifest: [] }
const come = { event: [], manifest: [] }
const hear = (kind, what) => {
  const next = waiting[kind].shift()
  next ? next(what) : come[kind].push(what)
}
const next = kind => come[kind].length > 0 ? come[kind].shift() : new Promise(resolve => waiting[kind].push(resolve))

class Memory extends relayCommon.EventRepository {
  isSearchSupported() { return false }
  find() { return [] }
  async destroy() {}
  upsert(event) {
    hear('event', { good: verifyEvent(event), event })
    return { isDuplicate: false }
  }
}

function verifyManifest({ signature, ...unsigned }) {
  const canonical = new TextEncoder().encode(stringify(unsigned))
  return schnorr.verify(Buffer.from(signature.signature, 'base64'), sha256(canonical), hexToBytes(nip19.decode(signature.keyId).data))
}

const operations = {
  listen: () => new Promise(resolve => {
    const relay = new relayCore.NostrRelay(new Memory())
    const server = createServer(async (request, response) => {
      if (request.url === '/relays.json') {
        const url = `ws://LOCALHOST:${server.address().port}`
        return response.end(JSON.stringify({ relays: [{ url, score: 9, tags: ['test'] }, { url: 'wss://gone.invalid', score: 1 }] }))
      }
      let text = ''
      for await (const chunk of request) text += chunk
      const manifest = JSON.parse(text)
      const good = request.url === '/manifest' && verifyManifest(manifest)
      response.writeHead(good ? 200 : 400).end('{}')
      if (request.url === '/manifest') hear('manifest', { good, manifest })
    })
    new WebSocketServer({ server }).on('connection', socket => {
      relay.handleConnection(socket)
      socket.on('message', text => relay.handleMessage(socket, JSON.parse(text)))
      socket.on('close', () => relay.handleDisconnect(socket))
    })
    server.listen(0, '127.0.0.1', () => resolve({ port: server.address().port }))
  }),
  event: () => next('event'),
  manifest: () => next('manifest'),
  async admin({ url, method, key, body }) {
    const authorization = await nip98.getToken(url, method, event => finalizeEvent(event, hexToBytes(key)), true, body)
    const response = await fetch(url, { method, headers: { authorization }, body: body && JSON.stringify(body) })
    return { status: response.status, body: await response.json() }
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const { op, ...call } = JSON.parse(line)
  try {
    console.log(JSON.stringify(await operations[op](call)))
  } catch (error) {
    console.log(JSON.stringify({ failed: String(error) }))
  }
}
process.exit(0)
