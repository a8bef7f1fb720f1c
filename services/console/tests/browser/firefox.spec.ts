// One journey in the stock Firefox. Playwright needs its own build, so Puppeteer drives it by WebDriver BiDi.
import { expect, test as base } from '@playwright/test';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import puppeteer, { type Page } from 'puppeteer-core';
import { BUILD_MS, mandala, MARKUP } from './visitor';

const test = base.extend<{ downloads: string; firefox: Page }>({
  // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's needs from this pattern.
  downloads: async ({}, use, info) => {
    mkdirSync(info.outputPath('downloads'));
    await use(info.outputPath('downloads'));
  },
  firefox: async ({ downloads }, use, info) => {
    const browser = await puppeteer.launch({
      browser: 'firefox',
      executablePath: process.env.FIREFOX ?? '/usr/bin/firefox',
      timeout: 120_000,
      defaultViewport: { width: 1280, height: 800 },
      extraPrefsFirefox: {
        // Without DNS and a proxy, telemetry, updates and the check for a captive portal reach nobody. Names under localhost still work.
        'network.dns.disabled': true,
        'network.proxy.type': 0,
        'browser.download.folderList': 2,
        'browser.download.dir': downloads,
      },
    });
    const page = await browser.newPage();
    page.setDefaultTimeout(90_000);
    const errors: string[] = [];
    page.on('pageerror', (error) => void errors.push(String(error)));
    await use(page);
    if (info.status !== 'passed') await page.screenshot({ path: info.outputPath('failure.png'), fullPage: true });
    await browser.close();
    expect(errors).toEqual([]);
  },
});

const textOf = (page: Page, selector = 'body') =>
  page.evaluate((found) => document.querySelector<HTMLElement>(found)?.innerText ?? '', selector);

const sees = (page: Page, text: string) => expect.poll(() => textOf(page)).toContain(text);

const click = (page: Page, name: string) => page.locator(`xpath///*[self::a or self::button][normalize-space()="${name}"]`).click();

async function chooseFile(page: Page, path: string) {
  await (await page.waitForSelector('input[type=file]'))?.uploadFile(path);
}

/** WebDriver cannot choose a folder, so its files are handed over as the browser's dialog would do it. */
async function chooseNeighbor(page: Page) {
  const files = readdirSync('tests/browser/neighbor').map((name) => ({
    name,
    text: readFileSync(`tests/browser/neighbor/${name}`, 'utf8'),
  }));
  const picker = await page.waitForSelector('input[webkitdirectory]');
  await picker?.evaluate((input, chosen) => {
    const transfer = new DataTransfer();
    for (const { name, text } of chosen)
      transfer.items.add(Object.defineProperty(new File([text], name), 'webkitRelativePath', { value: `neighbor/${name}` }));
    input.files = transfer.files;
    input.dispatchEvent(new Event('change'));
  }, files);
}

let project = '';

test.afterAll(async () => {
  if (project) await mandala('project', 'delete', project, '--yes');
});

test('in Firefox, a newcomer signs up, deploys a folder, sees its log and the bill, and signs out and in', async ({
  firefox,
  downloads,
}) => {
  test.slow();
  const open = (path: string) => firefox.goto(`${process.env.CONSOLE_URL}${path}`);
  await open('/');
  await click(firefox, 'Get started');
  await click(firefox, 'Make and download my key');
  await expect.poll(() => readdirSync(downloads).join()).toMatch(/^mandala-\w+\.key$/);
  const keyFile = `${downloads}/${readdirSync(downloads).join()}`;
  await expect.poll(() => readFileSync(keyFile, 'utf8')).not.toBe('');
  await chooseFile(firefox, keyFile);
  await click(firefox, 'Create project');
  await expect.poll(async () => (project = await firefox.evaluate(() => location.pathname.split('/')[2] ?? ''))).not.toBe('');
  await sees(firefox, 'Run your first agent');

  await open(`/projects/${project}/deploy/folder`);
  await chooseNeighbor(firefox);
  await sees(firefox, 'Node.js');
  await click(firefox, 'Deploy');
  await expect.poll(async () => (await textOf(firefox, '.heading .status')).trim(), { timeout: BUILD_MS }).toBe('Running');
  await click(firefox, 'Logs');
  await sees(firefox, `${MARKUP} logged`);

  await expect(async () => {
    await open(`/projects/${project}/billing`);
    await expect.poll(() => textOf(firefox, 'summary.bill-line'), { timeout: 15_000 }).toMatch(/neighbor\D+[1-9][\d,]* sat/);
  }).toPass({ timeout: 240_000 });

  await open('/account');
  await sees(firefox, 'this one');
  await click(firefox, 'Sign out');
  await sees(firefox, 'See prices');
  await open(`/projects/${project}`);
  await sees(firefox, 'Use a key file');
  await chooseFile(firefox, keyFile);
  await sees(firefox, 'neighbor');
});
