// Opens OpenClaw's page in Chromium and waits until the conversation shows the expected word.
// Usage: node openclaw.mjs URL PROFILE EXPECTED [APPROVE...]; the gateway's token is on the standard input.
// PROFILE is the browser's folder. A browser that is new to OpenClaw is let in by the command APPROVE with the request's ID.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';

const [url, profile, expected, approve, ...approveArguments] = process.argv.slice(2);
const browser = await chromium.launchPersistentContext(profile, { executablePath: process.env.CHROMIUM });
const page = await browser.newPage();
page.setDefaultTimeout(120_000);
try {
  await page.goto(`${url}#token=${readFileSync(0, 'utf8').trim()}`);
  if (approve) {
    const command = await page.getByText(/openclaw devices approve \S+/).first().textContent();
    execFileSync(approve, [...approveArguments, command.trim().split(' ').at(-1)], { stdio: ['ignore', 2, 2] });
  }
  await page.getByRole('log').getByText(expected).first().waitFor();
} finally {
  console.log(await page.locator('body').innerText());
  await browser.close();
}
