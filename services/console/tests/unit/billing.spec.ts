import { expect, test } from '@playwright/test';
import { createHash, ECDH, generateKeyPairSync, sign } from 'node:crypto';
import { Point } from '@noble/secp256k1';
import { ReceiptChain } from '../../src/billing/chain';
import { withForecast } from '../../src/billing/runway';
import { satoshisPerMonth } from '../../src/offer/prices';

const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'secp256k1' });
const KEY = ECDH.convertKey(
  publicKey.export({ type: 'spki', format: 'der' }).subarray(-65),
  'secp256k1',
  undefined,
  'hex',
  'compressed',
) as string;

function signed(body: object) {
  const bytes = Buffer.from(JSON.stringify(body));
  for (;;) {
    const signature = sign('sha256', bytes, privateKey);
    const s = BigInt(`0x${signature.subarray(6 + signature.readUInt8(3)).toString('hex')}`);
    if (s <= Point.CURVE().n / 2n)
      return { body, hash: createHash('sha256').update(bytes).digest('hex'), publicKey: KEY, signature: signature.toString('hex') };
  }
}

const READING = {
  item: 'cpu',
  quantity: '1000001',
  price: '5000001',
  divisor: '3600000000',
  carryBefore: '0',
  msat: '1388',
  carryAfter: '3206000001',
};
const FIRST = {
  projectId: 'p',
  sequence: '1',
  previousHash: '0'.repeat(64),
  readings: [READING],
  msat: '1388',
  msatCarryBefore: '0',
  satoshis: '1',
  msatCarryAfter: '388',
};
const first = signed(FIRST);
const SECOND = {
  ...FIRST,
  sequence: '2',
  previousHash: first.hash,
  readings: [{ ...READING, carryBefore: '3206000001', msat: '1389', carryAfter: '2812000002' }],
  msat: '1389',
  msatCarryBefore: '388',
  msatCarryAfter: '777',
};

async function verify(receipts: object[], keys = [KEY]) {
  const chain = new ReceiptChain();
  for (const receipt of receipts) await chain.add(JSON.stringify(receipt), keys);
  return [chain.count, chain.satoshis];
}

test('a sound chain of receipts verifies', async () => {
  expect(await verify([first, signed(SECOND)])).toEqual([2, 2]);
});

test('each kind of wrong receipt is named', async () => {
  const wrong: [object, string][] = [
    [{ ...signed(SECOND), body: { ...SECOND, satoshis: '0' } }, 'it was changed'],
    [{ ...signed(SECOND), signature: first.signature }, 'did not sign'],
    [{ ...signed(SECOND), signature: 'zz' }, 'did not sign'],
    [signed({ ...SECOND, sequence: '3' }), 'does not follow'],
    [signed({ ...SECOND, previousHash: '1'.repeat(64) }), 'does not follow'],
    [signed({ ...SECOND, msatCarryBefore: '999' }), 'its carry'],
    [signed({ ...SECOND, readings: [READING] }), 'cost of cpu'],
    [signed({ ...SECOND, readings: [{ ...SECOND.readings[0], divisor: '1', msat: '5003212000002', carryAfter: '0' }] }), 'cost of cpu'],
    [signed({ ...SECOND, satoshis: '2' }), 'its sum'],
  ];
  for (const [receipt, problem] of wrong)
    await expect(verify([first, receipt])).rejects.toThrow(new RegExp(`^Receipt 2 is wrong: .*${problem}`));
  await expect(verify([first], [`02${'1'.repeat(64)}`])).rejects.toThrow('did not sign');
});

test('the forecast ends when the balance does, and is absent without a rate', () => {
  const hour = 3_600_000;
  const past = [{ at: 0, value: 900 }];
  expect(withForecast(past, 300, 100, 10 * hour).at(-1)).toEqual({ at: 13 * hour, value: 0, forecast: true });
  expect(withForecast(past, 300, 1, 10 * hour).at(-1)).toEqual({ at: 20 * hour, value: 290, forecast: true });
  expect(withForecast(past, 300, undefined, 10 * hour)).toEqual([...past, { at: 10 * hour, value: 300 }]);
});

test('the calculator charges hours for a month, and traffic once', () => {
  const prices = { cpu: 12_000_000, memory: 6_000_000, network: 1_000_000 };
  expect(satoshisPerMonth(prices, { cores: 0.5, memoryGibibytes: 1, diskGibibytes: 9, trafficGibibytes: 2 })).toBe(12_000 * 730 + 2000);
});
