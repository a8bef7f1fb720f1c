import { expect, test } from '@playwright/test';
import { openRequest } from '../../src/account/openRequest';
import { accessFlags, accessOf, addressToOpen, describeAccess, readAccess, typedAccess } from '../../src/agent/access';
import type { Agent } from '../../src/api/schema';

const NOTHING = { who: '', price: '', pathPrices: '', openPaths: '' };
const PRICED = { openPaths: ['/hook'], price: { satoshis: 10, paths: [{ path: '/reports', satoshis: 5000 }] } };

const agent = (spec: object, status: object = {}) => ({ spec, status }) as Agent;
const of = (spec: object) => accessOf(agent(spec).spec);

test('access is described as the spec has it, also by the older visibility', () => {
  expect([{}, { visibility: 'Private' }, { access: 'members' }, PRICED].map(of).map(describeAccess)).toEqual([
    'Anybody, for free',
    'Only agents of this project',
    'Members of this project',
    'Anybody who pays 10 sat a call, 5,000 sat at /reports. Open to all: /hook',
  ]);
});

test('a form that nobody changed asks for what the agent has', () => {
  expect(readAccess(typedAccess(of(PRICED)))).toEqual(of(PRICED));
  expect(readAccess(NOTHING)).toBeUndefined();
});

test('paths and prices are read as people type them', () => {
  expect(readAccess({ who: 'paid', price: '', pathPrices: '/a = 1,000, /b=2,', openPaths: ' /x, /y ' })).toEqual({
    access: 'public',
    priceSatoshis: 0,
    pathPrices: { '/a': 1000, '/b': 2 },
    openPaths: ['/x', '/y'],
  });
});

test('a price that is wrong or missing never makes an agent free', () => {
  for (const typed of [{}, { price: '0' }, { price: '1.5' }, { pathPrices: '/a' }, { pathPrices: 'a=1' }, { pathPrices: '/a=1 /a=2' }]) {
    expect(() => readAccess({ ...NOTHING, who: 'paid', ...typed }), JSON.stringify(typed)).toThrow();
  }
});

test('the command removes what the form removes', () => {
  const flags = (typed: object) => accessFlags({ ...typedAccess(of(PRICED)), ...typed }, of(PRICED)).join(' ');
  expect([{}, { pathPrices: '', openPaths: '' }, { who: 'public' }, { who: 'members' }].map(flags)).toEqual([
    '--access public --price 10 --price /reports=5000 --open-path /hook',
    '--access public --no-price --price 10 --no-open-paths',
    '--access public --no-price',
    '--access members --open-path /hook',
  ]);
});

test('an agent with a price is opened through its sign-in', () => {
  const url = 'https://a.example';
  expect([agent({ access: 'members' }, { url }), agent(PRICED, { url }), agent(PRICED)].map(addressToOpen)).toEqual([
    url,
    `${url}/.mandala/sign-in`,
    undefined,
  ]);
});

test('an address to open an agent names nothing but an agent', () => {
  const whole = { project: 'demo', agent: 'chat', host: 'chat.demo.example', state: 'a b' };
  const read = (changed: object) => openRequest(`?${new URLSearchParams({ ...whole, ...changed })}`);
  expect(read({})).toEqual(whole);
  for (const changed of [{ project: '..' }, { agent: 'a/restart?' }, { host: 'a.example/b' }, { state: '' }]) {
    expect(read(changed)).toBeUndefined();
  }
});
