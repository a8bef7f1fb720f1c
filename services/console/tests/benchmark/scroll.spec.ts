// Scrolls long lists in the real bundle. The API's answers are made up, because no local cluster holds that many agents.
import { expect, type Page, test } from '@playwright/test';
import { existsSync } from 'node:fs';

const ORIGIN = 'http://console.localhost';
const FRAMES = Number(process.env.FRAMES ?? 300);

function agent(index: number) {
  const conditions = [{ type: 'Ready', status: 'True', reason: 'Running' }];
  const status = { observedGeneration: 1, conditions, url: `https://agent-${index}.example.com/`, estimate: { satoshisPerHourMin: 1950 } };
  return { metadata: { name: `agent-${index}`, generation: 1 }, spec: {}, status };
}

const lines = (count: number, from: number) =>
  Array.from({ length: count }, (_, index) => ({
    at: new Date(1e12 + from + index).toISOString(),
    line: `GET /items/${from + index} 200 ${'.'.repeat(60)}`,
  }));

async function open(page: Page, path: string, agents = 1000) {
  let newest = 100_000;
  const results: Record<string, (members: { filter?: { cursor?: object } }) => unknown> = {
    'agent.list': () => Array.from({ length: agents }, (_, index) => agent(index)),
    'agent.get': () => agent(0),
    'project.get': () => ({}),
    'spore.list': () => [],
    'log.read': ({ filter }) => ({ cursor: {}, lines: filter?.cursor ? lines(100, (newest += 100)) : lines(100_000, 0) }),
  };
  await page.route('**', (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname === '/v2/projects/p') return route.fulfill({ json: { id: 'p', name: 'large', role: 'owner', state: 'READY', agents } });
    if (pathname.startsWith('/v2/'))
      return route.fulfill({ json: { result: results[pathname.split('/').pop() ?? '']?.(route.request().postDataJSON()) } });
    const file = process.env.CONSOLE_FILES + pathname;
    return route.fulfill({ path: pathname.includes('.') && existsSync(file) ? file : `${process.env.CONSOLE_FILES}/index.html` });
  });
  await page.goto(`${ORIGIN}/sign-in`);
  await page.getByText('Use a passkey').waitFor();
  await page.evaluate(async () => {
    const opening = indexedDB.open('mandala');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const put = opening.result.transaction('session', 'readwrite').objectStore('session').put({ token: 't', identityKey: 'k' }, 'session');
    await new Promise((resolve) => (put.transaction ? (put.transaction.oncomplete = resolve) : undefined));
  });
  await page.goto(ORIGIN + path);
}

/** @param drawAll replaces the list by one element for each row, as the peer */
function scroll(page: Page, selector: string, drawAll: boolean) {
  return page.locator(selector).evaluate(
    async (shown, { drawAll, frames }) => {
      const frame = () => new Promise<number>((resolve) => requestAnimationFrame(() => resolve(performance.now())));
      const times = [await frame()];
      let list = shown;
      if (drawAll) {
        const row = shown.firstElementChild?.firstElementChild as HTMLElement;
        list = shown.cloneNode() as HTMLElement;
        for (let count = Math.round(shown.scrollHeight / row.offsetHeight); count > 0; count--) list.append(row.cloneNode(true));
        shown.replaceWith(list);
      }
      for (let step = 1; step <= frames; step++) {
        list.scrollTop = (list.scrollHeight * step) / frames;
        times.push(await frame());
      }
      const lengths = times
        .slice(1)
        .map((time, index) => Math.round(time - (times[index] ?? NaN)))
        .sort((a, b) => a - b);
      return `median ${lengths[frames / 2]} ms, longest ${lengths.at(-1)} ms`;
    },
    { drawAll, frames: FRAMES },
  );
}

for (const [title, path, selector] of [
  ['1,000 agents', '/projects/p', '.agents'],
  ['100,000 lines', '/projects/p/agents/agent-0/logs', '.log.virtual'],
] as const) {
  test(`frames while ${title} scroll from top to bottom`, async ({ page }) => {
    await open(page, path);
    await expect(page.getByText(title)).toBeVisible({ timeout: 60_000 });
    console.log(`${title}, the console: ${await scroll(page, selector, false)}`);
    console.log(`${title}, every row drawn: ${await scroll(page, selector, true)}`);
  });
}

for (const agents of [10, 100]) {
  test(`the time until a page shows ${agents} agents`, async ({ page }) => {
    await open(page, '/projects/p', agents);
    const times: number[] = [];
    for (let run = 0; run < 5; run++) {
      await page.reload({ waitUntil: 'commit' });
      const shown = await page.waitForFunction(() => document.body?.textContent?.includes('agent-0') && performance.now());
      times.push(Math.round(Number(await shown.jsonValue())));
    }
    console.log(`a page of ${agents} agents opens: median ${times.sort((a, b) => a - b)[2]} ms`);
  });
}
