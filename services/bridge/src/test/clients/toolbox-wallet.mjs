// The published @bsv/wallet-toolbox on its own mock chain, which checks scripts and refuses double spends. Both live in memory.
// That chain also refuses to spend what is not mined yet.
// The wallet gets no monitor and no services but that chain, so it pays and signs without a network.
import { createRequire } from 'node:module'
import toolbox from '@bsv/wallet-toolbox'
import knex from 'knex'

/** The wallet has a newer SDK than the clients. Theirs reverses the ID of a mined transaction that the chain hands over. */
export const sdk = createRequire(import.meta.resolve('@bsv/wallet-toolbox'))('@bsv/sdk')

const { Beef, CachedKeyDeriver, PrivateKey, Transaction, UnlockingScript } = sdk
const { MockServices, ScriptTemplateBRC29, StorageKnex, Wallet, WalletStorageManager } = toolbox

const FUNDS_SATOSHIS = 1_000_000_000
/** What BSV Desktop pays. */
const FEE = { model: 'sat/kb', value: 250 }
/** The stand-ins of the chain's services begin after this block. */
const FIRST_HEIGHT = 800_000

/** package.json puts libsql in place of better-sqlite3, which would have to be compiled. It returns bytes as an ArrayBuffer. */
function withBuffers (result) {
  if (Array.isArray(result)) return result.map(withBuffers)
  if (result?.constructor !== Object) return result instanceof ArrayBuffer ? Buffer.from(result) : result
  return Object.fromEntries(Object.entries(result).map(([column, value]) => [column, withBuffers(value)]))
}

const database = () =>
  knex({ client: 'better-sqlite3', connection: { filename: ':memory:' }, useNullAsDefault: true, postProcessResponse: withBuffers })

/** Skips to FIRST_HEIGHT, where the reward of block 0 is old enough to be spent, and returns that reward. */
async function begin (chain) {
  await chain.initialize()
  const genesis = await chain.storage.getChainTip()
  const [reward] = await chain.storage.getTransactionsInBlock(0)
  await chain.storage.insertBlockHeader({ ...genesis, height: FIRST_HEIGHT, hash: '01'.repeat(32), coinbaseTxid: reward.txid })
  return Transaction.fromBinary([...reward.rawTx])
}

/** Whether the chain has the transaction now. */
export async function broadcast (chain, transaction) {
  const txid = transaction.id('hex')
  const beef = new Beef()
  beef.mergeRawTx(transaction.toBinary())
  await chain.postBeef(beef, [txid])
  return (await chain.getRawTx(txid)).rawTx !== undefined
}

/** The miner pays the wallet by BRC-29, in a block. */
async function fund (wallet, chain, reward) {
  const miner = PrivateKey.fromRandom()
  const derivation = { derivationPrefix: btoa('mined'), derivationSuffix: btoa('funds') }
  const lockingScript = new ScriptTemplateBRC29({ ...derivation, keyDeriver: new CachedKeyDeriver(miner) }).lock(miner.toHex(), wallet.identityKey)
  const funding = new Transaction(
    1,
    [{ sourceTransaction: reward, sourceOutputIndex: 0, unlockingScript: new UnlockingScript(), sequence: 0xffffffff }],
    [{ satoshis: FUNDS_SATOSHIS, lockingScript }]
  )
  if (!await broadcast(chain, funding)) throw new Error('the mock chain refused the funds of the wallet')
  await chain.mineBlock()
  const txid = funding.id('hex')
  await wallet.internalizeAction({
    description: 'Funds of the test',
    tx: (await chain.getBeefForTxid(txid)).toBinaryAtomic(txid),
    outputs: [{ outputIndex: 0, protocol: 'wallet payment', paymentRemittance: { ...derivation, senderIdentityKey: miner.toPublicKey().toString() } }]
  })
}

/** A wallet with funds, of a private key in hexadecimal. The network is "main" or "test". */
export async function toolboxWallet (key, network) {
  const chain = new MockServices(database())
  const reward = await begin(chain)
  const keyDeriver = new CachedKeyDeriver(PrivateKey.fromHex(key))
  const records = new StorageKnex({ chain: network, knex: database(), commissionSatoshis: 0, feeModel: FEE })
  await records.migrate('wallet', keyDeriver.identityKey)
  await records.makeAvailable()
  const storage = new WalletStorageManager(keyDeriver.identityKey, records)
  await storage.makeAvailable()
  const wallet = new Wallet({ chain: network, keyDeriver, storage, services: chain })
  await fund(wallet, chain, reward)
  return { wallet, chain }
}
