// The manual in the console.
import { expect, test } from './fixtures';
import { MARKUP } from './visitor';

test('Docs leads through the manual without a sign-in', async ({ stranger }) => {
  await stranger.page.goto('/');
  await stranger.click('Docs');
  await stranger.sees('https://console.<domain>');
  const sidebar = stranger.page.getByRole('navigation', { name: 'Manual' });
  await expect(sidebar.locator('details[open] > summary')).toHaveText(['For tenants']);
  await expect(sidebar.locator('[aria-current]')).toHaveText('Run an application from your browser');
  await stranger.inspect('docs');
  await stranger.click('works with the command line');
  await expect(stranger.page.locator('#signing-in')).toBeInViewport();
  await stranger.page.goto('/docs/nothing');
  await stranger.sees('There is no page at this address');
});

test('a search for backup finds guides for tenants and providers, and Back returns to it', async ({ stranger }) => {
  await stranger.page.goto('/docs/tenants/console');
  await stranger.page.getByRole('searchbox').pressSequentially('backup');
  const found = (part: string) => stranger.page.getByRole('region', { name: `Found for ${part}` });
  await expect(found('tenants').locator('a[href^="/docs/tenants/databases"]')).toBeVisible();
  await stranger.inspect('docs-search');
  await found('providers').locator('a[href^="/docs/providers/backup"]').click();
  await stranger.sees('mandala backup run');
  await stranger.page.goBack();
  await expect(found('tenants')).toBeVisible();
  await stranger.page.getByRole('searchbox').fill(`${MARKUP} zzzzzz`);
  await stranger.sees('No page has all of these words');
});

test('the manual shows its drawing', async ({ stranger }) => {
  await stranger.page.goto('/docs/concepts');
  await expect(stranger.page.getByRole('img', { name: /A push makes a release/ })).toHaveJSProperty('naturalWidth', 800);
});
