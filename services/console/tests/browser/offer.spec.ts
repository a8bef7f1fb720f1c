// The public page.
import { expect, test } from './fixtures';

test('the public page shows prices, models and templates in under 100 KB', async ({ stranger, model }) => {
  await stranger.page.goto('/');
  for (const text of [
    'core-hour',
    '1,000 tokens in',
    model,
    'chat-agent',
    'Bitcoin SV (BSV)',
    '10,000,000 sat of welcome credit',
    'Pay with play money',
    'A month with light use',
  ])
    await stranger.sees(text);
  const transferred = await stranger.page.evaluate(() =>
    performance.getEntries().reduce((sum, entry) => sum + ((entry as PerformanceResourceTiming).transferSize ?? 0), 0),
  );
  console.log(`# first view: ${transferred} bytes`);
  expect(transferred).toBeGreaterThan(10_000);
  expect(transferred).toBeLessThan(100_000);

  const month = await stranger.page.locator('output').innerText();
  await stranger.page.getByLabel('CPU when busy').press('ArrowRight');
  await expect(stranger.page.locator('output')).not.toHaveText(month, { useInnerText: true });
  await expect(stranger.page.getByText(/GPU|Confidential|Lightning|any wallet/)).toHaveCount(0);
  await stranger.inspect('public');
});

test('a provider with coins, Lightning, GPUs, a currency and a contact shows them', async ({ stranger }) => {
  await stranger.page.goto('/');
  const offer = await stranger.page.evaluate(async () => (await (await fetch('/v2/offer')).json()) as { priceList: object });
  const json = {
    ...offer,
    contact: 'help@example.com',
    payments: { coin: 'BSV', address: true, playMoney: false, lightning: true },
    hardware: { gpu: true, confidential: false },
    priceList: { ...offer.priceList, currency: { code: 'USD', satoshisPerUnit: 4_000_000 } },
  };
  await stranger.page.route('**/v2/offer', (route) => route.fulfill({ json }));
  await stranger.page.reload();
  for (const text of ['any wallet or exchange', 'over Lightning', 'GPU', '≈ $']) await stranger.sees(text);
  await expect(stranger.page.getByRole('link', { name: 'help@example.com' })).toHaveAttribute('href', 'mailto:help@example.com');
  await stranger.inspect('public-real');
  await stranger.page.unrouteAll();
});

test('other providers are links that show their own address', async ({ stranger }) => {
  const providers = [{ name: 'south', region: '<b>eu</b>', bridgeUrl: 'https://bridge.south.example', peerId: 'one' }];
  await stranger.page.route('**/v2/network', (route) => route.fulfill({ json: { addresses: [], bootstrapPeers: [], providers } }));
  await stranger.page.goto('/');
  await stranger.sees('<b>eu</b>');
  await expect(stranger.page.getByRole('link', { name: 'https://bridge.south.example' })).toHaveAttribute('rel', /nofollow/);
  await stranger.page.unrouteAll();
});
