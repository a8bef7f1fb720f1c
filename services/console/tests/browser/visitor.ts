import { type Browser, expect, type Locator, type Page, test } from '@playwright/test';
import axe from 'axe-core';
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';

export const MARKUP = '<img src=x onerror=alert(1)>';
export const BUILD_MS = 240_000;

const WIDE = { width: 1280, height: 800 };
const NARROW = { width: 360, height: 740 };
const PHONE = { width: 390, height: 844 };

const manualPicture = (screen: string): string => `../../docs/screens/${screen}.png`;

/** The provider's command line. */
export async function mandala(...words: string[]): Promise<string> {
  return (await promisify(execFile)(process.env.MANDALA_COMMAND ?? '../../mandala', words)).stdout.trim();
}

export const agentUrl = (project: string, agent: string): string =>
  `${process.env.CONSOLE_URL?.replace('console', `${agent}.${project}`)}/`;

export interface SavedFile {
  name: string;
  mimeType: string;
  buffer: Buffer;
}

/** A person with a browser of their own, whose device makes passkeys. */
export class Visitor {
  clicks = 0;
  /** Script errors, breaches of the page's policy, dialogs that a script opened, and requests to other hosts. */
  readonly faults: string[] = [];
  /** Where the page may send requests. */
  readonly origins = new Set([process.env.CONSOLE_URL]);

  private constructor(readonly page: Page) {}

  static async open(browser: Browser): Promise<Visitor> {
    const context = await browser.newContext({
      viewport: WIDE,
      reducedMotion: 'reduce',
      deviceScaleFactor: Number(process.env.SCREENSHOT_SCALE ?? 1),
    });
    const visitor = new Visitor(await context.newPage());
    const { page, faults } = visitor;
    page.on('pageerror', (error) => faults.push(error.stack ?? error.message));
    page.on('dialog', (dialog) => void (faults.push(`dialog ${dialog.message()}`), dialog.dismiss()));
    page.on('console', (message) => /Content Security Policy|Trusted/.test(message.text()) && faults.push(message.text()));
    page.on('request', (request) => !visitor.origins.has(new URL(request.url()).origin) && faults.push(request.url()));
    const devTools = await context.newCDPSession(page);
    await devTools.send('WebAuthn.enable');
    const options = {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    } as const;
    await devTools.send('WebAuthn.addVirtualAuthenticator', { options });
    return visitor;
  }

  /** The status beside the page's heading, once no change is under way. An agent says Running during a change too. */
  get status(): Locator {
    return this.page.locator('main:not(:has(.progress)) .heading .status').first();
  }

  /** The topmost dialog if one is open, else the page. It is chosen again at each try, because a dialog may be about to close. */
  private get scope(): Locator {
    return this.page.locator('dialog[open], body:not(:has(dialog[open]))').last();
  }

  control(name: string | RegExp): Locator {
    return this.scope
      .getByRole('button', { name, exact: true })
      .or(this.scope.getByRole('link', { name, exact: true }))
      .first();
  }

  async click(...names: (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      await this.control(name).click();
      this.clicks++;
    }
  }

  /** Counts as a click, into the field. */
  async type(label: string, text: string): Promise<void> {
    await this.scope.getByLabel(label, { exact: true }).fill(text);
    this.clicks++;
  }

  async sees(text: string | RegExp, timeout?: number): Promise<void> {
    await expect(this.page.getByText(text).filter({ visible: true }).first()).toBeVisible({ timeout });
  }

  /** Waits for this text in a command, which may be folded. */
  async hasCommand(text: string | RegExp): Promise<void> {
    await expect(this.page.locator('.command', { hasText: text }).first()).toBeAttached();
  }

  /** Confirms the open dialog, with the passkey again if the sign-in is too old. */
  async confirm(name: string, done: Locator): Promise<void> {
    await this.click(name);
    const again = this.page.getByRole('heading', { name: 'Confirm that it is you' });
    await expect(again.or(done).first()).toBeVisible();
    if (await again.isVisible()) await this.click('Use a passkey');
    await expect(done).toBeVisible();
  }

  /** Clicks, and returns the file that this downloads. */
  async download(name: string): Promise<SavedFile> {
    const begun = this.page.waitForEvent('download');
    await this.click(name);
    const download = await begun;
    return { name: download.suggestedFilename(), mimeType: 'text/plain', buffer: readFileSync(await download.path()) };
  }

  /** Counts as a click. */
  async choose(file: SavedFile): Promise<void> {
    await this.scope.locator('input[type=file]').setInputFiles(file);
    this.clicks++;
  }

  /** Ends signed in, with a passkey, before the first project. Returns the key file. */
  async signUp(): Promise<SavedFile> {
    await this.page.goto('/sign-up');
    const file = await this.download('Make and download my key');
    await this.sees('Keep your key');
    await this.choose(file);
    await this.sees('Your passkey signs you in');
    return file;
  }

  /** Returns its ID. */
  async createFirstProject(): Promise<string> {
    await this.click('Create project');
    await this.page.waitForURL('**/projects/*');
    return new URL(this.page.url()).pathname.split('/').pop() ?? '';
  }

  /** Creates the token or key of the open dialog, and returns it. */
  async createSecret(): Promise<string> {
    await this.confirm('Create', this.page.getByText('It is not shown again'));
    const secret = await this.page.locator('dialog .copyable code').innerText();
    await this.click('Done');
    return secret;
  }

  async signOut(): Promise<void> {
    await this.page.goto('/account');
    await this.sees('this one');
    await this.click('Sign out');
    await this.sees('See prices');
  }

  /** Has the next such request refused, as it is five minutes after a sign-in. */
  async needConfirmation(url: string): Promise<void> {
    const tooOld = { status: 403, json: { type: '/v2/problems/sign-in-too-old', detail: 'Sign in again' } };
    await this.page.route(url, (route) => route.fulfill(tooOld), { times: 1 });
  }

  /** The status that the API answers to this token. */
  statusOf(token: string, path = '/v2/session'): Promise<number> {
    return this.page.evaluate(async ({ token, path }) => (await fetch(path, { headers: { authorization: `Bearer ${token}` } })).status, {
      token,
      path,
    });
  }

  /** Checks the current screen with axe, wide and light, then narrow and dark. */
  async inspect(name: string): Promise<void> {
    const { page } = this;
    await expect(page.locator('.placeholder:visible')).toHaveCount(0);
    if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
    for (const [colorScheme, size] of [
      ['dark', NARROW],
      ['light', WIDE],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize(size);
      const { violations } = await page.evaluate<axe.AxeResults>(
        'axe.run({ iframes: false, preload: false, resultTypes: ["violations"] })',
      );
      const found = violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`));
      if (await page.evaluate('document.documentElement.scrollWidth > innerWidth')) found.push('wider than the screen');
      expect.soft(found, `${name}, ${colorScheme}`).toEqual([]);
      await this.screenshot(`${name}-${size.width}-${colorScheme}`);
    }
    if (process.env.RENEW_MANUAL && existsSync(manualPicture(name))) await page.screenshot({ path: manualPicture(name), caret: 'initial' });
    if (process.env.SCREENSHOTS) {
      await page.setViewportSize(PHONE);
      await this.screenshot(`${name}-${PHONE.width}-light`);
      await page.setViewportSize(WIDE);
      await page.emulateMedia({ colorScheme: 'dark' });
      await this.screenshot(`${name}-${WIDE.width}-dark`);
    }
  }

  private async screenshot(name: string): Promise<void> {
    if (process.env.SCREENSHOTS)
      await this.page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png`, fullPage: true, caret: 'initial' });
  }

  async assertNoFaults(): Promise<void> {
    if (test.info().status !== 'passed')
      await this.page.screenshot({ path: test.info().outputPath(`failure-${this.clicks}.png`), fullPage: true, caret: 'initial' });
    expect(this.faults.splice(0)).toEqual([]);
  }
}
