/** Checks a chain of receipts with nothing but the provider's public keys. */
import { etc, verifyAsync } from '@noble/secp256k1';

type Numbers<Name extends string> = Record<Name, string>;

interface Body extends Numbers<'sequence' | 'msat' | 'msatCarryBefore' | 'msatCarryAfter' | 'satoshis'> {
  projectId: string;
  previousHash: string;
  readings: (Numbers<'quantity' | 'price' | 'divisor' | 'carryBefore' | 'carryAfter' | 'msat'> & { item: string })[];
}

interface Receipt {
  body: Body;
  hash: string;
  publicKey: string;
  signature: string;
}

/** Only the number of a unit's quanta, so that a receipt cannot choose its own. */
const DIVISORS: Record<string, string> = {
  cpu: '3600000000',
  memory: '3865470566400',
  disk: '3865470566400',
  network: '1073741824',
  gpu: '3600000',
  tee: '3600000',
  'tokens-in': '1000',
  'tokens-out': '1000',
};

/** From DER to the 64 bytes of r and s. */
function compact(der: string): Uint8Array {
  const end = 8 + 2 * parseInt(der.slice(6, 8), 16);
  return etc.hexToBytes([der.slice(8, end), der.slice(end + 4)].map((integer) => integer.padStart(64, '0').slice(-64)).join(''));
}

async function isSigned({ signature, publicKey }: Receipt, digest: Uint8Array): Promise<boolean> {
  try {
    return await verifyAsync(compact(signature), digest, etc.hexToBytes(publicKey), { prehash: false });
  } catch {
    return false;
  }
}

const divides = (total: bigint, divisor: string, quotient: string, remainder: string) =>
  total / BigInt(divisor) === BigInt(quotient) && total % BigInt(divisor) === BigInt(remainder);

export class ReceiptChain {
  count = 0;
  satoshis = 0;
  private last?: Receipt;
  private readonly carries = new Map<string, string>();

  /** Throws at the first receipt that is wrong. */
  async add(json: string, keys: string[]): Promise<void> {
    const receipt: Receipt = JSON.parse(json);
    const problem = (await this.sealProblem(receipt, keys)) ?? this.placeProblem(receipt.body) ?? this.sumProblem(receipt.body);
    if (problem) throw new Error(`Receipt ${this.count + 1} is wrong: ${problem}. Download the receipts, and ask the provider.`);
    this.last = receipt;
    this.count++;
    this.satoshis += Number(receipt.body.satoshis);
  }

  private async sealProblem(receipt: Receipt, keys: string[]): Promise<string | undefined> {
    // Members arrive in canonical order, and JSON.stringify writes strings as RFC 8785 does.
    const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(JSON.stringify(receipt.body))));
    if (etc.bytesToHex(digest) !== receipt.hash) return 'it was changed';
    return keys.includes(receipt.publicKey) && (await isSigned(receipt, digest)) ? undefined : 'the provider did not sign it';
  }

  private placeProblem({ sequence, previousHash, projectId, msatCarryBefore }: Body): string | undefined {
    const follows = Number(sequence) === this.count + 1 && previousHash === (this.last?.hash ?? '0'.repeat(64));
    if (!follows || projectId !== (this.last?.body.projectId ?? projectId)) return 'it does not follow the one before';
    return msatCarryBefore === (this.last?.body.msatCarryAfter ?? '0') ? undefined : 'its carry is not what the one before left';
  }

  private sumProblem(body: Body): string | undefined {
    for (const { item, quantity, price, divisor, carryBefore, carryAfter, msat } of body.readings) {
      const known = DIVISORS[item.split('/')[0] ?? ''] ?? divisor;
      const total = BigInt(quantity) * BigInt(price) + BigInt(carryBefore);
      if (carryBefore !== (this.carries.get(item) ?? '0') || !divides(total, known, msat, carryAfter))
        return `the cost of ${item} is miscalculated`;
      this.carries.set(item, carryAfter);
    }
    const sum = body.readings.reduce((total, { msat }) => total + BigInt(msat), 0n);
    return sum === BigInt(body.msat) && divides(sum + BigInt(body.msatCarryBefore), '1000', body.satoshis, body.msatCarryAfter)
      ? undefined
      : 'its sum is miscalculated';
  }
}
