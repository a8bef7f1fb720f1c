// Signs in by one BRC-104 request. The SDK is large, so this module is imported on demand.
import { AuthFetch, PrivateKey, ProtoWallet, WalletClient, type WalletInterface } from '@bsv/sdk';
import { resultOf, TIMEOUT_MILLIS, UNREACHABLE } from './request';
import type { Session } from './session';

/** The wallet may ask its owner several times. */
const APPROVAL_MILLIS = 120_000;

const NO_WALLET = 'No BRC-100 wallet answered. Start and unlock it, and allow this page to reach your local network if the browser asks.';

/** The SDK waits forever for a reply that is not signed. */
async function within<T>(millis: number, work: Promise<T>, failure: string): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => (timer = setTimeout(reject, millis)));
  try {
    return await Promise.race([work, late]);
  } catch (cause) {
    throw new Error(failure, { cause });
  } finally {
    clearTimeout(timer);
  }
}

async function signIn(wallet: WalletInterface, millis: number, failure: string, renews?: string): Promise<Session> {
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ renews }) };
  return resultOf<Session>(await within(millis, new AuthFetch(wallet).fetch(`${location.origin}/v2/sessions`, request), failure));
}

export async function findWallet(): Promise<WalletInterface> {
  const wallet = new WalletClient('auto');
  await within(APPROVAL_MILLIS, wallet.connectToSubstrate(), NO_WALLET);
  return wallet;
}

export async function signInWithWallet(renews?: string): Promise<Session> {
  return signIn(
    await findWallet(),
    APPROVAL_MILLIS,
    'The wallet did not sign you in. Approve its requests, check your connection, then try again.',
    renews,
  );
}

/** @param key 64 hexadecimal digits; it never leaves the page */
export function signInWithKey(key: string, renews?: string): Promise<Session> {
  // Signing needs only the methods that a bare key has.
  return signIn(new ProtoWallet(PrivateKey.fromHex(key)) as WalletInterface, TIMEOUT_MILLIS, UNREACHABLE, renews);
}

export const identityKeyOf = (key: string): string => PrivateKey.fromHex(key).toPublicKey().toString();
