// The way from the browser to the command line and to programs.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from './fixtures';
import { runExample } from './program';

test("the page's lines log in with the key file of the sign-up", async ({ tenant, account: { keyFile } }) => {
  const cwd = test.info().outputPath();
  mkdirSync(cwd, { recursive: true });
  writeFileSync(`${cwd}/${keyFile.name}`, keyFile.buffer);
  const env = { ...process.env, XDG_CONFIG_HOME: cwd, PROGRAM: resolve(process.env.MANDALA_COMMAND ?? '../../mandala') };
  const run = (lines: string) => promisify(execFile)('sh', ['-ec', `mandala() { "$PROGRAM" "$@"; }\n${lines}`], { cwd, env });
  await tenant.page.goto('/connect');
  await tenant.sees('chmod 600');
  await tenant.sees('/mcp/core');
  await tenant.inspect('connect');
  const lines = await tenant.page.locator('.copyable code', { hasText: /^(chmod|mandala) / }).allInnerTexts();

  expect((await run(`${lines.join('\n')} -p my-project`)).stdout).toContain('knows you as');
  const login = lines[1]?.replace(/ --key-file.*/, '');
  await expect(run(`mandala login --remote ${process.env.CONSOLE_URL}`)).rejects.toThrow(login);
});

test('the curl beside a new token reads the project', async ({ tenant, project }) => {
  await tenant.page.goto(`${project.path}/access`);
  await tenant.click('New token');
  expect(JSON.parse(await runExample(tenant, 'token-example')).id).toBe(project.id);
});

test('the curl beside a new key gets an answer from a model', async ({ tenant, project, model }) => {
  await tenant.page.goto(`${project.path}/models`);
  await tenant.sees(model);
  await tenant.click('New key');
  expect(await runExample(tenant, 'key-example', 'chat/completions')).toContain('"choices"');
});

test('one line for each system installs the command line, if the provider has it', async ({ stranger }) => {
  const offer: { bridgeUrl: string; cliUrl?: string } = { bridgeUrl: 'https://bridge.example.com' };
  await stranger.page.goto('/connect');
  const served = await stranger.page.evaluate(async () => (await (await fetch('/v2/offer')).json()) as object);
  await stranger.page.route('**/v2/offer', (route) => route.fulfill({ json: { ...served, cliUrl: undefined, ...offer } }));
  await stranger.page.reload();
  await stranger.sees('Ask your provider for the archive');

  offer.cliUrl = `${offer.bridgeUrl}/cli`;
  await stranger.page.reload();

  await stranger.sees('curl -fsSL https://bridge.example.com/cli/install.sh | sh');
  await stranger.sees("irm 'https://bridge.example.com/cli/install.ps1' | iex");
  await stranger.inspect('connect-install');
});
