/** Pays through a BRC-100 wallet on this device. Loaded only after a click. */
import { P2PKH } from '@bsv/sdk';
import { findWallet } from '../signin/wallet';

/** Returns the transaction's ID. */
export async function payAddress(address: string, satoshis: number, network: 'main' | 'test'): Promise<string> {
  const wallet = await findWallet();
  if ((await wallet.getNetwork({})).network !== `${network}net`)
    throw new Error(`This project is paid on ${network}net. Switch your wallet to it.`);
  const { txid } = await wallet.createAction({
    description: 'Top up a Mandala project',
    outputs: [{ satoshis, lockingScript: new P2PKH().lock(address).toHex(), outputDescription: 'Project balance' }],
    options: { acceptDelayedBroadcast: false },
  });
  if (!txid) throw new Error('The wallet named no transaction. Check in the wallet whether it paid before you try again.');
  return txid;
}
