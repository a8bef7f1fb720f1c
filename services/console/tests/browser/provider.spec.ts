// The provider's pages.
import { expect, test } from './fixtures';
import { BUILD_MS, MARKUP } from './visitor';

test('only the provider sees the installation, and credits, limits and blocks a project', async ({
  tenant,
  neighbor,
  provider,
  project,
}) => {
  await tenant.page.goto('/provider');
  await expect(tenant.page.getByRole('alert').first()).toContainText("is not the provider's");
  await tenant.inspect('forbidden');
  await tenant.page.goto(project.path);

  await provider.click('Provider');
  await provider.sees('Capacity');
  await provider.sees('mandala-operator');
  await expect(provider.page.getByText('could not be read')).toHaveCount(0);
  await provider.inspect('provider');
  await provider.click('How to upgrade');
  await provider.hasCommand('mandala server up');
  await provider.inspect('provider-settings');
  await provider.page.goto('/provider/projects');
  await provider.type('Search projects', await tenant.page.locator('.agent-name .muted', { hasText: /^neighbor\./ }).innerText());
  await expect(provider.page.locator('tbody tr')).toHaveCount(1);
  await provider.type('Search projects', neighbor.url);
  await provider.sees('has this host (default host)');
  const balance = async () => Number((await tenant.page.locator('.heading strong').first().innerText()).replace(/\D/g, ''));
  const before = await balance();
  await provider.click('Credit');
  await provider.type('Satoshis', '1000000');
  await provider.type('Reason', MARKUP);
  await provider.click('Credit');
  await expect.poll(balance).toBeCloseTo(before + 1_000_000, -4); // The agent is charged meanwhile.

  await provider.click('Block');
  await provider.type('Reason', `Spam ${MARKUP}`);
  await provider.click('Block');
  await tenant.sees(`Spam ${MARKUP}`);
  await tenant.inspect('project-blocked');
  await provider.inspect('provider-projects');
  await provider.click('my-project');
  await provider.sees(`mandala-project-${project.id}`);
  await provider.sees('owner');
  await provider.sees(new URL(neighbor.url).hostname);
  await provider.click('Change quota');
  await provider.type('Instances', '77');
  await provider.click('Save');
  await provider.sees('77 instances');
  await provider.inspect('provider-project');
  await provider.click('Unblock', 'Unblock');
  await tenant.page.goto(neighbor.path);
  await expect(tenant.status).toHaveText('Running', { timeout: BUILD_MS });
});

// The test cluster schedules no backups, so the overview is given a schedule, and the bridge refuses. ProviderConsoleIT starts one.
test('the button for a backup asks the bridge, and shows its answer', async ({ provider }) => {
  const { page } = provider;
  await page.goto('/provider');
  const answer = await page.waitForResponse('**/v2/provider/overview');
  const json = { ...((await answer.json()) as object), backup: { schedule: '0 3 * * *', requested: false, running: false } };
  await page.route(answer.url(), (route) => route.fulfill({ json }));
  await page.reload();
  await provider.click('Back up now', 'Back up now');
  await provider.sees('No backups are scheduled');
});
