// One person signs up, confirms, changes keys and signs out. The tests build on each other, and need no project.
import { expect, type Page, test } from '@playwright/test';
import { randomKey } from '../../src/signin/key';
import { type SavedFile, Visitor } from './visitor';

let person: Visitor;
let keyFile: SavedFile;

const otherKeyFile = { name: 'other.key', mimeType: 'text/plain', buffer: Buffer.from(randomKey()) };
const panel = (title: string) => person.page.locator('.panel', { has: person.page.getByRole('heading', { name: title }) });

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  person = await Visitor.open(browser);
});

test.afterEach(() => person.assertNoFaults());

/** Opens the account's page, and returns the token that it sends. */
async function openAccount(page: Page = person.page): Promise<string> {
  const asked = page.waitForRequest('**/v2/sessions');
  await page.goto('/account');
  await expect(page.getByText('this one')).toBeVisible();
  return (await asked).headers().authorization?.replace('Bearer ', '') ?? '';
}

/** Begins to remove the passkey, up to the request for a confirmation. */
async function askToConfirm() {
  await person.needConfirmation('**/v2/passkeys/*');
  await person.click('Remove', 'Remove');
  await person.sees('Confirm that it is you');
}

test('no account exists until the saved key file is chosen', async () => {
  const writes: string[] = [];
  person.page.on('request', (request) => request.method() !== 'GET' && writes.push(request.url()));
  await person.page.goto('/sign-up');
  const abandoned = await person.download('Make and download my key');
  await person.sees('Keep your key');

  await person.page.reload();
  keyFile = await person.download('Make and download my key');
  await person.sees('Keep your key');
  await person.choose(abandoned);
  await person.sees(`That file does not hold your new key. Choose ${keyFile.name}`);
  await person.inspect('sign-up-wrong-file');

  expect(await person.download('Download it again')).toEqual(keyFile);
  expect(writes).toEqual([]);
});

test('after a canceled passkey and a reload, the account works with the saved file', async () => {
  await person.page.evaluate(() => {
    navigator.credentials.create = () => Promise.reject(new DOMException('Canceled', 'NotAllowedError'));
  });
  await person.choose(keyFile);
  await person.sees('No passkey was made');
  await person.page.reload();
  await person.sees('A project holds your agents');

  await person.signOut();
  await person.click('Sign in');
  await person.sees('Use a key file');
  await person.choose(keyFile);
  await person.click('Account', 'Add passkey');
  await person.confirm('Add', panel('Passkeys').locator('tbody tr'));
  expect(keyFile.name).toBe(`mandala-${(await person.page.locator('.copyable code').innerText()).slice(0, 8)}.key`);
});

test('confirming and signing in again leave one sign-in, and another key does not confirm', async () => {
  const first = await openAccount();
  await askToConfirm();
  await person.choose(otherKeyFile);
  await person.sees('That is another key');
  expect(await person.statusOf(first)).toBe(200);

  await person.page.route('**/v2/passkeys/*', (route) => route.abort(), { times: 1 }); // The later tests need the passkey.
  await person.choose(keyFile);
  await person.sees('cannot be reached');
  await person.page.goto('/sign-in');
  await person.click('Use a passkey');
  await person.sees('A project holds your agents');

  await openAccount();
  await expect(panel('Signed-in browsers').locator('tbody tr')).toHaveCount(1);
  expect(await person.statusOf(first)).toBe(401);
});

test('a sign-out that fails says so, and one that works reaches every tab', async () => {
  const otherTab = await person.page.context().newPage();
  await openAccount(otherTab);
  const token = await openAccount();

  await person.page.route('**/v2/sign-out', (route) => route.abort(), { times: 1 });
  await person.click('Sign out');
  await expect(person.page.getByRole('alert')).toContainText('you may still be signed in');
  await person.inspect('sign-out-failed');
  expect(await openAccount()).toBe(token);

  await person.click('Sign out');
  await person.sees('See prices');
  await expect(otherTab.getByText('See prices')).toBeVisible();
  expect(await person.statusOf(token)).toBe(401);
  await otherTab.close();
});

test("signing in with another key ends the first key's sign-in, or else does not happen", async () => {
  await person.click('Sign in', 'Use a passkey');
  await person.sees('A project holds your agents');
  const first = await openAccount();
  await person.page.goto('/sign-in');
  await person.sees('Signing in with another key signs this one out');

  await person.page.route('**/v2/sign-out', (route) => route.abort(), { times: 1 });
  await person.choose(otherKeyFile);
  await person.sees('cannot be reached');
  expect(await openAccount()).toBe(first);

  await person.page.goto('/sign-in');
  await person.choose(otherKeyFile);
  await person.sees('A project holds your agents');
  await openAccount();
  expect(await person.statusOf(first)).toBe(401);
  await expect(panel('Signed-in browsers').locator('tbody tr')).toHaveCount(1);
  await person.signOut();
});

test('removing a passkey signs out the browser that confirmed with it', async () => {
  await person.page.goto('/account');
  await person.choose(keyFile);
  await person.sees('this one');
  await askToConfirm();
  await person.inspect('confirm');
  await person.click('Use a passkey');
  await person.sees('See prices');

  await person.click('Sign in', 'Use a passkey');
  await person.sees('This passkey was removed');
});
