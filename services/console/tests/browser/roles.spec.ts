// What a role allows.
import { expect, test } from './fixtures';

test('a member with the role viewer reads, and is told which role a change needs', async ({ tenant, provider, project, neighbor }) => {
  await tenant.page.goto(project.path);
  await provider.click('Account');
  const key = await provider.page.locator('.copyable code').innerText();
  await tenant.click('Access', 'Add member');
  await tenant.type('Identity key', key);
  await tenant.page.getByLabel('Role', { exact: true }).selectOption('viewer');
  await tenant.needConfirmation('**/member.put');
  await tenant.confirm('Save', tenant.page.getByRole('cell', { name: /^(Role )?viewer$/ }));
  await tenant.click('New token');
  await tenant.confirm('Create', tenant.page.getByText('It is not shown again'));
  await tenant.click('Done');
  await tenant.inspect('access');

  await provider.page.goto(`${neighbor.path}/settings`);
  await expect(provider.control(/^Restart/)).toHaveText(/needs role deployer/);
  await expect(provider.control(/^Restart/)).toBeDisabled();
  await provider.inspect('viewer');
});
