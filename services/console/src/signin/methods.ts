// The ways to a session. Each failure is an Error whose message a person can act on.
import { parseKeyFile, randomKey } from './key';
import { addPasskey, hasOwnAuthenticator } from './passkey';
import { post, UNREACHABLE } from './request';
import type { Session } from './session';

export { addPasskey, signInWithPasskey } from './passkey';
export { SignInError } from './request';
export type { Session };

export interface NewIdentity {
  session: Session;
  /** The only copy of the key, in the command line's format. */
  keyFile: { name: string; text: string };
  /** False if the key file is the only way to sign in again. */
  hasPasskey: boolean;
}

function loadWallet() {
  return import('./wallet').catch((cause: unknown) => {
    throw new Error(`${UNREACHABLE} If that fails too, reload the page.`, { cause });
  });
}

/** Whom a link would sign in. The link stays valid. */
export async function linkIdentity(code: string): Promise<string> {
  return (await post<{ identityKey: string }>('/v2/sign-in/link-identity', { code })).identityKey;
}

export function signInWithLink(code: string): Promise<Session> {
  return post<Session>('/v2/sign-in/link', { code });
}

/** Contacts the wallet, so call it only after a click. */
export async function signInWithWallet(): Promise<Session> {
  return (await loadWallet()).signInWithWallet();
}

export async function signInWithKeyFile(text: string): Promise<Session> {
  const key = parseKeyFile(text);
  return (await loadWallet()).signInWithKey(key);
}

/** Makes a key and signs in with it. Where the device makes passkeys, it asks for one. */
export async function signUp(): Promise<NewIdentity> {
  const text = `${randomKey()}\n`;
  const session = await signInWithKeyFile(text);
  const name = `mandala-${session.identityKey.slice(0, 8)}`;
  return { session, keyFile: { name: `${name}.key`, text }, hasPasskey: await tryToAddPasskey(session.token, name) };
}

/** A declined prompt must not lose the key. */
async function tryToAddPasskey(token: string, name: string): Promise<boolean> {
  try {
    if (!(await hasOwnAuthenticator())) return false;
    await addPasskey(token, name);
    return true;
  } catch {
    return false;
  }
}
