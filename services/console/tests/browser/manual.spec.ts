// The manual in the console.
import { expect, test } from './fixtures';

test('Docs leads through the manual without a sign-in', async ({ stranger }) => {
  await stranger.page.goto('/');
  await stranger.click('Docs');
  await stranger.sees('For tenants');
  await stranger.click('In a browser');
  await stranger.sees('https://console.<domain>');
  await stranger.inspect('docs');
  await stranger.click('works with the command line');
  await expect(stranger.page.locator('#signing-in')).toBeInViewport();
  await stranger.page.goto('/docs/nothing');
  await stranger.sees('There is no page at this address');
});

test('the manual shows its drawing', async ({ stranger }) => {
  await stranger.page.goto('/docs/concepts');
  await expect(stranger.page.getByRole('img', { name: /A push makes a release/ })).toHaveJSProperty('naturalWidth', 800);
});
