// A peer on js-libp2p, controlled by lines of JSON: {id, op, ...} is answered by {id, result} or {id, error}.
// It reports {message} for gossip, and {request}, which the op "respond" answers. It ends when its input closes.
import { generateKeyPairSync } from 'node:crypto'
import { createInterface } from 'node:readline'
import { privateKeyFromRaw } from '@libp2p/crypto/keys'
import { gossipsub } from '@libp2p/gossipsub'
import { identify } from '@libp2p/identify'
import { mdns } from '@libp2p/mdns'
import { noise } from '@libp2p/noise'
import { peerIdFromString } from '@libp2p/peer-id'
import { tcp } from '@libp2p/tcp'
import { yamux } from '@libp2p/yamux'
import { multiaddr } from '@multiformats/multiaddr'
import { createLibp2p } from 'libp2p'
import { addSchemas, problems, signed } from './messages.mjs'

const { privateKey } = generateKeyPairSync('ed25519')
const { d, x } = privateKey.export({ format: 'jwk' })
const publicKey = Buffer.from(x, 'base64url')
const responses = new Map()
const identities = new Map()
let node, pubsub
let requests = 0

const say = line => console.log(JSON.stringify(line))
const patience = () => ({ signal: AbortSignal.timeout(60_000) })

async function writeFrame (stream, text, length = Buffer.byteLength(text)) {
  const header = Buffer.alloc(4)
  header.writeUInt32BE(length)
  if (!stream.send(Buffer.concat([header, Buffer.from(text)]))) await stream.onDrain()
  await stream.close()
}

async function readFrame (stream) {
  let bytes = Buffer.alloc(0)
  for await (const chunk of stream) {
    bytes = Buffer.concat([bytes, chunk.subarray()])
    if (bytes.length >= 4 && bytes.length === 4 + bytes.readUInt32BE()) return bytes.subarray(4).toString()
  }
  throw new Error('the stream ended without a frame')
}

const ops = {
  async start ({ listen, discovery, schemas, topics }) {
    addSchemas(schemas)
    node = await createLibp2p({
      start: false,
      privateKey: privateKeyFromRaw(Buffer.concat([Buffer.from(d, 'base64url'), publicKey])),
      addresses: { listen: [listen] },
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
      // On a busy machine, a late ping would end the connection.
      connectionMonitor: { abortConnectionOnPingFailure: false },
      peerDiscovery: discovery === 'none' ? [] : [mdns({ broadcast: discovery === 'answers', interval: 1000 })],
      services: { identify: identify(), pubsub: gossipsub({ globalSignaturePolicy: 'StrictSign', allowPublishToZeroTopicPeers: true }) }
    })
    pubsub = node.services.pubsub
    // A failed dial is repeated with the next response.
    if (discovery === 'dials') node.addEventListener('peer:discovery', ({ detail }) => node.dial(detail.id).catch(() => {}))
    node.addEventListener('peer:identify', ({ detail }) => identities.set(detail.peerId.toString(), detail))
    pubsub.addEventListener('message', ({ detail }) =>
      say({ message: { topic: detail.topic, author: detail.from.toString(), text: Buffer.from(detail.data).toString() } }))
    await node.start()
    topics.forEach(topic => pubsub.subscribe(topic))
    return { peer: node.peerId.toString(), address: node.getMultiaddrs()[0].decapsulate(`/p2p/${node.peerId}`).toString() }
  },

  async dial ({ address }) { await node.dial(multiaddr(address), patience()) },

  identity ({ peer }) {
    const { protocolVersion, protocols } = identities.get(peer) ?? {}
    return { protocolVersion, protocols }
  },

  meshed: ({ peer }) => pubsub.getTopics().every(topic => pubsub.getMeshPeers(topic).includes(peer)),

  async publish ({ topic, text }) { await pubsub.publish(topic, Buffer.from(text)) },

  // Gossipsub's own signature is wrong. Its public methods cannot send that.
  impersonate ({ peer, author, topic, text }) {
    const from = peerIdFromString(author).toMultihash().bytes
    const message = { from, topic, data: Buffer.from(text), seqno: Buffer.alloc(8, 1), signature: Buffer.alloc(64, 1) }
    pubsub.sendRpc(peer, { subscriptions: [], messages: [message] })
  },

  sign: ({ kind, body }) => signed(kind, body, privateKey, publicKey.toString('hex')),

  check: ({ kind, body, author }) => problems(kind, body, author),

  async request ({ peer, protocol, text, length }) {
    const stream = await node.dialProtocol(peerIdFromString(peer), protocol, patience())
    const [response] = await Promise.all([readFrame(stream), writeFrame(stream, text, length)])
    return response
  },

  async serve ({ protocol }) {
    await node.handle(protocol, async (stream, connection) => {
      const text = await readFrame(stream)
      const response = new Promise(resolve => responses.set(++requests, resolve))
      say({ request: { number: requests, protocol, peer: connection.remotePeer.toString(), text } })
      await writeFrame(stream, await response)
    })
  },

  respond ({ number, text }) {
    responses.get(number)(text)
    responses.delete(number)
  }
}

createInterface({ input: process.stdin })
  .on('line', async line => {
    const call = JSON.parse(line)
    try {
      say({ id: call.id, result: await ops[call.op](call) })
    } catch (error) {
      say({ id: call.id, error: String(error) })
    }
  })
  .on('close', () => process.exit())
