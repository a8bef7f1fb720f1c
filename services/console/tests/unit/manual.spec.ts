import { expect, test } from '@playwright/test';
import { anchor, target } from '../../src/manual/links';
import { indexPages } from '../../src/manual/search';

test('links of the manual lead to its pages, and nowhere for other files', () => {
  const links = ['pay.md#vouchers', '../README.md', '#here', 'https://example.com/a.md', '../../SECURITY.md', 'javascript:alert(1)'];
  expect(links.map((href) => target('tenants/console', href))).toEqual([
    '/docs/tenants/pay#vouchers',
    '/docs',
    '#here',
    'https://example.com/a.md',
    undefined,
    undefined,
  ]);
  expect(anchor("An agent's `PORT`, or sign-in")).toBe('an-agents-port-or-sign-in');
});

const search = indexPages([
  { name: 'README', title: 'Contents', text: '# Contents\n\nRead about [volumes](tenants/hidden-address.md).' },
  {
    name: 'tenants/data',
    title: 'Keep data',
    text: '# Keep data\n\nA backup is made.\n\n## `Backups`, nightly\n\n```sh\n# restore it\nmandala data --keep-days=3\n```\n',
  },
  ...Array.from({ length: 9 }, (_, n) => ({ name: `reference/${n}`, title: 'Backup', text: `${'word '.repeat(99)}backup ends it.` })),
]);
const paths = (words: string) => search(words).map(({ path }) => path);

test('a search gives each page once, at its best section, and references do not push out guides', () => {
  expect(paths('backup').filter((path) => !path.includes('reference'))).toEqual(['/docs/tenants/data#backups-nightly']);
  expect(paths('backup')).toHaveLength(7);
});

for (const [words, expected] of [
  ['VOLUM', ['/docs']],
  ['volumez', ['/docs']],
  ['restore --keep-days', ['/docs/tenants/data#backups-nightly']],
  ['volumes nightly', []],
  ['hidden', []],
  ['(*', []],
] as const)
  test(`a search for ${words} finds ${expected.length} pages`, () => expect(paths(words)).toEqual(expected));

test('an excerpt shows the word that was found', () => {
  expect(search('ends')[0]?.excerpt).toMatch(/^… (word ){6,8}backup ends it\.$/);
});
