// Opens OpenClaw's page in Chromium, asks a question if there is one, and waits until the conversation shows the expected word.
// Usage: node openclaw.mjs URL PROFILE EXPECTED [QUESTION APPROVE...]; the gateway's token is on the standard input.
// PROFILE is the browser's folder. A browser that is new to OpenClaw is let in by the command APPROVE with the request's ID.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';

const [url, profile, expected, question, approve, ...approveArguments] = process.argv.slice(2);
const browser = await chromium.launchPersistentContext(profile, { executablePath: process.env.CHROMIUM });
const page = await browser.newPage();
page.setDefaultTimeout(120_000);
try {
  await page.goto(`${url}#token=${readFileSync(0, 'utf8').trim()}`);
  if (approve) {
    const command = await page.getByText(/openclaw devices approve \S+/).first().textContent();
    execFileSync(approve, [...approveArguments, command.trim().split(' ').at(-1)], { stdio: ['ignore', 2, 2] });
  }
  const composer = page.getByRole('textbox', { name: 'Chat composer' });
  await composer.waitFor();
  if (question) {
    await composer.fill(question);
    await composer.press('Enter');
  }
  await page.getByRole('log').getByText(expected).first().waitFor({ timeout: 300_000 });
} finally {
  console.log(await page.locator('body').innerText());
  await browser.close();
}
