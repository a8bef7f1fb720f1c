import { webAddress } from '../format';

/** The anchor of a heading, as the manual's links spell it. */
export const anchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');

/** Where a link of a page leads in the console. It is undefined for a file of the repository that is no page of the manual. */
export function target(page: string, href: string): string | undefined {
  if (href.startsWith('#')) return href;
  if (/^[a-z]+:/i.test(href)) return webAddress(href);
  const { pathname, hash } = new URL(href, `file:///docs/${page}`);
  if (pathname.endsWith('/openapi.json')) return '/v2/openapi.json';
  return /^\/docs\/.*\.md$/.test(pathname) ? pathname.replace(/(\/README)?\.md$/, '') + hash : undefined;
}

/** The manual opens at the guide to the pages that this reader sees. */
export const manualEntrance = (isProvider = false): string => `/docs/${isProvider ? 'providers' : 'tenants'}/console`;

export const searchQuery = (words: string): string => (words ? `?search=${encodeURIComponent(words)}` : '');

const TOP_FOLDER = 'For everyone';
const PART_OF_FOLDER = new Map([
  ['tenants/', 'For tenants'],
  ['providers/', 'For providers'],
  ['', TOP_FOLDER],
  ['reference/', 'Reference'],
]);

export const PARTS = [...PART_OF_FOLDER.values()];

export const partOf = (page: string): string => PART_OF_FOLDER.get(page.slice(0, page.indexOf('/') + 1)) ?? TOP_FOLDER;

export const pagePath = (page: string): string => (page === 'README' ? '/docs' : `/docs/${page}`);
