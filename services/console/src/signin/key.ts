import { hex } from '../hex';

/** The order of secp256k1. A private key lies between 1 and one less. */
const ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

function isKey(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(text) && BigInt(`0x${text}`) > 0n && BigInt(`0x${text}`) < ORDER;
}

export function randomKey(): string {
  const key = hex(crypto.getRandomValues(new Uint8Array(32)));
  return isKey(key) ? key : randomKey();
}

/** Reads the command line's key file. Trimming also removes a byte order mark. */
export function parseKeyFile(text: string): string {
  const key = text.trim().toLowerCase();
  if (isKey(key)) return key;
  throw new Error('This file has no key in it. Choose the one that you downloaded at sign-up, or ~/.config/mandala/key.');
}
