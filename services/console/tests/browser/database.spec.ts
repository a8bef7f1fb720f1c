// A database's own client, and its dumps.
import { randomBytes } from 'node:crypto';
import { expect, test } from './fixtures';
import { BUILD_MS, type SavedFile, type Visitor } from './visitor';

async function ask(tenant: Visitor, line: string, answer: string) {
  const screen = tenant.page.frameLocator('iframe').locator('.xterm-rows');
  await expect(screen).toContainText('6379>');
  await screen.click({ force: true });
  await tenant.page.keyboard.type(`${line}\n`);
  await expect(screen).toContainText(answer);
}

async function importFile(tenant: Visitor, file: SavedFile) {
  await tenant.click('Import');
  await tenant.choose(file);
  await tenant.type('Type neighbor to confirm', 'neighbor');
  await tenant.inspect('database-import');
  await tenant.click('Import');
}

async function undoImport(tenant: Visitor) {
  await tenant.click('Undo the import');
  await tenant.type('Type neighbor to confirm', 'neighbor');
  await tenant.click('Undo the import');
}

test('the whole application is downloaded as one encrypted file', async ({ tenant, neighbor }) => {
  const again = tenant.page.getByRole('heading', { name: 'Confirm that it is you' });
  await tenant.page.addLocatorHandler(again, () => tenant.click('Use a passkey'));
  await tenant.page.goto(`${neighbor.path}/settings`);
  await tenant.click('Export application');
  await tenant.type('Passphrase', 'correct horse battery');
  await tenant.type('Repeat the passphrase', 'correct horse battery');
  await tenant.inspect('application-export');
  const [file] = await Promise.all([tenant.download('Download'), tenant.sees('was sent to your browser', BUILD_MS)]);
  expect(file.name).toBe('neighbor.tar.age');
  expect(file.buffer.toString('latin1')).toMatch(/^age-encryption.org\/v1\n-> scrypt /);
  await tenant.page.removeLocatorHandler(again);
});

test('an export comes back by an import that can be undone, and a foreign file changes nothing', async ({ tenant, neighbor }) => {
  const again = tenant.page.getByRole('heading', { name: 'Confirm that it is you' });
  await tenant.page.addLocatorHandler(again, () => tenant.click('Use a passkey'));
  await tenant.page.goto(`${neighbor.path}/data`);
  await tenant.click('Connect');
  await tenant.inspect('database-connect');
  await tenant.click('Open redis-cli');
  await ask(tenant, 'INCRBY orders 41', '(integer) 41');

  await tenant.click('Export');
  const dump = await tenant.download('Download');
  expect(dump.name).toBe('neighbor-redis.rdb.gz');
  await importFile(tenant, { ...dump, buffer: Buffer.concat([Buffer.from('no dump'), randomBytes(600_000)]) });
  await tenant.sees('the database is as it was: this is no RDB file');
  await ask(tenant, 'INCR orders', '(integer) 42');
  await tenant.inspect('database-client');
  await tenant.click('Close redis-cli');

  await importFile(tenant, dump);
  await tenant.sees('The dump was imported');
  await tenant.inspect('database-imported');
  await tenant.click('Connect', 'Open redis-cli');
  await ask(tenant, 'GET orders', '"41"');
  await tenant.click('Close redis-cli');

  await tenant.page.route('**/database.restore', (route) => route.fulfill({ status: 409, json: { detail: 'a backup is running' } }), {
    times: 1,
  });
  await undoImport(tenant);
  await tenant.sees('The import may not be undone');
  await undoImport(tenant);
  await tenant.sees('The import was undone');
  await expect(tenant.page.getByRole('button', { name: 'Undo the import' })).toHaveCount(0);
  await tenant.inspect('database-undone');
  await tenant.click('Connect', 'Open redis-cli');
  await ask(tenant, 'GET orders', '"42"');
  await tenant.click('Close redis-cli');
  await tenant.page.removeLocatorHandler(again);
});
