// Lost connections, lost answers and ended sign-ins.
import { expect, test } from './fixtures';
import { MARKUP } from './visitor';

test('a lost connection and an expired sign-in lose no input, and a double click acts once', async ({ tenant, neighbor }) => {
  const releases = tenant.page.locator('tbody tr');
  const newestNumber = async () => Number(/#(\d+)/.exec(await releases.first().innerText())?.[1] ?? 0);
  await tenant.page.goto(`${neighbor.path}/releases`);
  await expect(tenant.status).toHaveText('Running');
  const before = await newestNumber();
  await tenant.click('Variables');
  await tenant.type('Value of NOTE', 'Still here');
  await tenant.page.context().setOffline(true);
  await tenant.click('Apply 1 change');
  await expect(tenant.page.getByRole('alert')).toContainText('cannot be reached');
  await tenant.sees('Last updated');
  await expect(tenant.status).toHaveText('Unknown');
  await tenant.inspect('offline');
  await tenant.page.context().setOffline(false);

  const { authorization = '' } = (await tenant.page.waitForRequest('**/operations/*')).headers();
  await tenant.page.evaluate((authorization) => fetch('/v2/session', { method: 'DELETE', headers: { authorization } }), authorization);
  await tenant.sees('Your sign-in has expired');
  await tenant.inspect('expired');
  await tenant.click('Use a passkey');
  await expect(tenant.page.locator('dialog')).toHaveCount(0);
  await expect(tenant.page.getByLabel('Value of NOTE')).toHaveValue('Still here');

  let writes = 0;
  tenant.page.on('request', (request) => request.url().endsWith('variable.set') && writes++);
  await tenant.control('Apply 1 change').evaluate((button: HTMLElement) => [button.click(), button.click()]);
  await expect(tenant.page.getByText('Not applied yet')).toBeHidden();
  await tenant.click('Releases');
  await expect(releases.first()).toHaveText(/(?=.*Serving).*(variables|NOTE)/);
  expect(writes).toBe(1);
  await expect.poll(newestNumber).toBe(before + 1);
  await expect(releases.nth(1)).toContainText('Replaced');
  await tenant.page.goto(`${neighbor.path}/variables`);
  await expect(tenant.page.getByLabel('Value of NOTE')).toHaveValue('Still here');
});

test('a project whose answer was lost is not created twice', async ({ tenant }) => {
  await tenant.page.goto('/');
  await tenant.click('New project');
  await tenant.type('Name', MARKUP);
  // Playwright cannot resolve the console's host outside the browser, so the page drops the answer.
  await tenant.page.evaluate(() => {
    const real = fetch;
    window.fetch = async (url, init) => {
      if (init?.method !== 'POST') return real(url, init);
      window.fetch = real;
      await real(url, init);
      throw new TypeError('Failed to fetch');
    };
  });
  await tenant.click('Create');
  await tenant.sees('cannot be reached');
  await tenant.click('Create');
  await expect(tenant.page.locator('h1')).toHaveText(MARKUP);
  await tenant.click('Projects');
  await expect(tenant.page.locator('.card h2')).toHaveText(['my-project', MARKUP]);
  await tenant.inspect('projects');

  await tenant.click(/^<img/, 'Settings', 'Delete project');
  await tenant.type(`Type ${MARKUP} to confirm`, MARKUP);
  await tenant.confirm('Delete project', tenant.page.getByRole('heading', { name: 'Projects' }));
});

test('after signing out, the key file signs in again', async ({ tenant, project, account }) => {
  await tenant.page.goto('/account');
  await tenant.sees('this one');
  await tenant.inspect('account');
  await tenant.click('Sign out');
  await tenant.sees('See prices');
  await tenant.page.goto(`${project.path}/settings`);
  await tenant.sees('Use a passkey');
  await tenant.inspect('sign-in');
  await tenant.page.locator('input[type=file]').setInputFiles({
    name: 'my.key',
    mimeType: 'text/plain',
    buffer: Buffer.from(`\uFEFF${account.keyFile.buffer.toString().trim()}\r\n`),
  });
  await tenant.sees('Your role');
  await tenant.inspect('project-settings');
});
