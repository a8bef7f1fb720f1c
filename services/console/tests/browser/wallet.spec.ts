// The published BRC-100 wallet, where BSV Desktop listens.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { expect, test as base } from './fixtures';
import type { Visitor } from './visitor';

interface Wallet {
  identityKey: string;
  /** The satoshis of each payment in its history. */
  payments(): Promise<number[]>;
  mine(): Promise<unknown>;
  /** From now on, its chain refuses to spend any coin that exists. */
  spendElsewhere(): Promise<unknown>;
}

const PORT = '3321';
const OTHER_WALLETS = ['http://localhost:3301', 'https://localhost:2121'];

const test = base.extend<object, { wallet: Wallet }>({
  wallet: [
    // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's needs from this pattern.
    async ({}, use) => {
      const words = ['target/wallet/wallet-server.mjs', randomBytes(32).toString('hex'), 'main', PORT];
      const program = spawn(process.execPath, words, { stdio: ['pipe', 'pipe', 'inherit'] });
      const lines = createInterface({ input: program.stdout })[Symbol.asyncIterator]();
      async function read<T>(): Promise<T> {
        const line = await lines.next();
        if (line.done) throw new Error(`The wallet has ended. Is port ${PORT} free?`);
        return JSON.parse(line.value) as T;
      }
      function ask<T>(question: string): Promise<T> {
        program.stdin.write(`${JSON.stringify({ ask: question })}\n`);
        return read();
      }
      const { identityKey } = await read<{ identityKey: string }>();
      await use({ identityKey, payments: () => ask('payments'), mine: () => ask('mine'), spendElsewhere: () => ask('spendElsewhere') });
      program.kill();
    },
    { scope: 'worker', timeout: 120_000 },
  ],
});

/** The page asks at every port of a wallet. Only the test's wallet may hear it, and never one of the developer. */
async function allowWallet({ page, origins }: Visitor) {
  for (const origin of [`http://localhost:${PORT}`, ...OTHER_WALLETS]) origins.add(origin);
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Network.enable');
  await devTools.send('Network.setBlockedURLs', { urls: OTHER_WALLETS.map((origin) => `${origin}/*`) });
}

test('a wallet signs in with its identity key, and pays nothing for it', async ({ wallet, stranger }) => {
  await allowWallet(stranger);
  await stranger.page.goto('/sign-in');
  await stranger.click('Use a BRC-100 wallet');
  await stranger.page.waitForURL((url) => url.pathname !== '/sign-in');
  await stranger.page.goto('/account');
  await stranger.sees(wallet.identityKey);
  expect(await wallet.payments()).toEqual([]);
  await stranger.signOut();
});

test("a wallet pays a project's address, and its refusals are explained", async ({ wallet, tenant, project }) => {
  await allowWallet(tenant);
  // The local cluster has only play money, so it credits nothing here; WalletToolboxIT has the credit.
  const result = { address: '1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH', network: 'main' };
  await tenant.page.route('**/billing.deposit', (route) => route.fulfill({ json: { result } }));
  await tenant.page.goto(project.path);
  await tenant.click('Top up');
  await tenant.page.getByText('Pay with a BRC-100 wallet').click();
  async function pay(satoshis: string) {
    await tenant.type('Satoshis', satoshis);
    await tenant.click('Pay');
  }

  await pay('2,000,000,000');
  await expect(tenant.page.getByRole('alert')).toHaveText(/^Your wallet says: Insufficient funds[^{]*$/);
  await pay('4,000');
  await tenant.sees('Your wallet sent transaction');
  expect(await wallet.payments()).toEqual([4000]);

  await wallet.mine();
  await wallet.spendElsewhere();
  await pay('1,000');
  await expect(tenant.page.getByRole('alert')).toContainText(/could not broadcast.*before you pay again/);
});
