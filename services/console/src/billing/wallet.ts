/** Pays through a BRC-100 wallet on this device. Loaded only after a click. */
import { P2PKH, WERR_REVIEW_ACTIONS } from '@bsv/sdk';
import { findWallet } from '../signin/wallet';

const CHECK = 'Check in the wallet whether it paid before you pay again.';

/** The SDK wraps a wallet's refusal in JSON, together with the whole request. */
function reasonIn(error: unknown): string | undefined {
  try {
    return (JSON.parse((error as Error).message) as { message?: string }).message;
  } catch {
    return undefined;
  }
}

function explain(cause: unknown): never {
  if (cause instanceof WERR_REVIEW_ACTIONS) throw new Error(`Your wallet could not broadcast the payment. ${CHECK}`, { cause });
  const reason = reasonIn(cause);
  throw reason ? new Error(`Your wallet says: ${reason}`, { cause }) : cause;
}

/** Returns the transaction's ID. */
export async function payAddress(address: string, satoshis: number, network: 'main' | 'test'): Promise<string> {
  const wallet = await findWallet();
  if ((await wallet.getNetwork({})).network !== `${network}net`)
    throw new Error(`This project is paid on ${network}net. Switch your wallet to it.`);
  const { txid } = await wallet
    .createAction({
      description: 'Top up a Mandala project',
      outputs: [{ satoshis, lockingScript: new P2PKH().lock(address).toHex(), outputDescription: 'Project balance' }],
      options: { acceptDelayedBroadcast: false },
    })
    .catch(explain);
  if (!txid) throw new Error(`The wallet named no transaction. ${CHECK}`);
  return txid;
}
