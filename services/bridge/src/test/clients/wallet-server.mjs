// The published wallet behind the HTTP interface of BSV Desktop, whose owner approves everything: POST /CALL, with JSON in and out.
// node wallet-server.mjs PRIVATE-KEY main|test PORT prints {port, identityKey}. Each line {ask, ...} then gets one line, as ANSWERS has it.
import { createServer } from 'node:http'
import { createInterface } from 'node:readline'
import { json } from 'node:stream/consumers'
import { broadcast, sdk, toolboxWallet } from './toolbox-wallet.mjs'

// What the package prints is not ours to read.
console.log = console.info = console.warn = console.error

/** Those that look up or acquire certificates are left out, because they ask public servers. */
const CALLS = [
  'createAction', 'createHmac', 'createSignature', 'getNetwork', 'getPublicKey', 'getVersion', 'isAuthenticated', 'listCertificates',
  'verifyHmac', 'verifySignature', 'waitForAuthentication'
]
const ANY_PAGE = { 'access-control-allow-origin': '*', 'access-control-allow-headers': '*', 'access-control-allow-methods': '*' }

const [key, network, port] = process.argv.slice(2)
const { wallet, chain } = await toolboxWallet(key, network)
const say = line => process.stdout.write(JSON.stringify(line) + '\n')

/** BSV Desktop passes on only the message of an error, unless the broadcast failed. */
const bodyOf = error => error.name === 'WERR_REVIEW_ACTIONS'
  ? new sdk.WERR_REVIEW_ACTIONS(error.reviewActionResults, error.sendWithResults, error.txid, error.tx)
  : { message: error.message }

async function serve (request) {
  const call = request.url.slice(1)
  const origin = request.headers.origin ?? request.headers.originator
  if (request.method === 'OPTIONS') return [200, {}]
  if (!origin) return [400, { message: 'Origin header is required' }]
  if (!CALLS.includes(call)) return [404, { message: `no call ${call}` }]
  try {
    return [200, await wallet[call](await json(request), origin.replace(/^\w+:\/\//, ''))]
  } catch (error) {
    return [400, bodyOf(error)]
  }
}

const ANSWERS = {
  /** The amounts in the wallet's history that went to others. */
  async payments () {
    const { actions } = await wallet.listActions({ labels: [], includeOutputs: true, limit: 1000 })
    return actions.filter(action => action.isOutgoing).flatMap(action => action.outputs).filter(output => !output.basket).map(output => output.satoshis)
  },
  /** The transactions that the chain has accepted since its last block. */
  unmined: async () => (await chain.storage.getUnminedTransactions()).map(({ rawTx }) => Buffer.from(rawTx).toString('hex')),
  /** The transaction IDs of the newest block. */
  block: async () => (await chain.storage.getTransactionsInBlock(await chain.getHeight())).map(({ txid }) => txid),
  mine: () => chain.mineBlock(),
  broadcast: ({ hex }) => broadcast(chain, sdk.Transaction.fromHex(hex)),
  /** The chain learns that the wallet's coins were spent elsewhere, as by a copy of the wallet. */
  spendElsewhere: () => chain.knex('mockchain_utxos').update({ spentByTxid: '02'.repeat(32) })
}

const server = createServer(async (request, response) => {
  const [status, body] = await serve(request)
  response.writeHead(status, { ...ANY_PAGE, 'content-type': 'application/json' }).end(JSON.stringify(body))
})
server.listen(Number(port), '127.0.0.1', () => say({ port: server.address().port, identityKey: wallet.identityKey }))
for await (const line of createInterface({ input: process.stdin })) {
  const question = JSON.parse(line)
  say(await ANSWERS[question.ask](question))
}
process.exit(0)
