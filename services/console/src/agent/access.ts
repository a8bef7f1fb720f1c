/** Who may call an agent: from its spec, as words, and from what a person types. */
import type { Members } from '../api/client';
import type { Agent } from '../api/schema';
import { satoshis, shellWord, webAddress, wholeNumber } from '../format';

export type Access = Members<'agent.access'>['choice'];

/** A form's text. Empty `who`: as the source says. */
export interface TypedAccess {
  who: string;
  price: string;
  pathPrices: string;
  openPaths: string;
}

export function accessOf({ access, visibility, openPaths = [], price }: Agent['spec']): Access {
  return {
    access: access ?? (visibility === 'Private' ? 'private' : 'public'),
    openPaths,
    priceSatoshis: price?.satoshis ?? 0,
    pathPrices: Object.fromEntries(price?.paths?.map(({ path = '', satoshis = 0 }) => [path, satoshis]) ?? []),
  };
}

export const hasPrice = ({ priceSatoshis = 0, pathPrices = {} }: Access): boolean =>
  [priceSatoshis, ...Object.values(pathPrices)].some((price) => price > 0);

export function describeAccess(access: Access): string {
  if (access.access === 'private') return 'Only agents of this project';
  const open = access.openPaths?.length ? `. Open to all: ${access.openPaths.join(', ')}` : '';
  if (access.access === 'members') return `Members of this project${open}`;
  if (!hasPrice(access)) return 'Anybody, for free';
  const byPath = Object.entries(access.pathPrices ?? {}).map(([path, price]) => `, ${satoshis(price)} at ${path}`);
  return `Anybody who pays ${satoshis(access.priceSatoshis ?? 0)} a call${byPath.join('')}${open}`;
}

/** Where a member's browser opens it. An agent with a price asks no browser to sign in by itself. */
export function addressToOpen({ spec, status }: Agent): string | undefined {
  const url = webAddress(status?.frontendUrl ?? status?.url);
  return url && !status?.frontendUrl && hasPrice(accessOf(spec)) ? new URL('/.mandala/sign-in', url).href : url;
}

export function typedAccess(access: Access): TypedAccess {
  return {
    who: hasPrice(access) ? 'paid' : (access.access ?? ''),
    price: hasPrice(access) ? String(access.priceSatoshis ?? 0) : '',
    pathPrices: Object.entries(access.pathPrices ?? {})
      .map(([path, price]) => `${path}=${price}`)
      .join(' '),
    openPaths: access.openPaths?.join(' ') ?? '',
  };
}

export const takesOpenPaths = (who: string): boolean => who === 'members' || who === 'paid';

/** Separated by spaces, with or without a comma before them. */
const words = (text: string) => text.split(/,?(?:\s+|$)/).filter(Boolean);

const pathPriceWords = (text: string) => words(text.replace(/\s*=\s*/g, '='));

function readPathPrices(text: string): Record<string, number> {
  const prices = new Map<string, number>();
  for (const word of pathPriceWords(text)) {
    const [, path = '', amount = ''] = /^(\/.*)=(.*)$/.exec(word) ?? [];
    const price = wholeNumber(amount);
    if (price === undefined) throw new Error(`Write each path with its price, such as /reports=50, not ${word}.`);
    if (prices.has(path)) throw new Error(`The path ${path} has two prices. Remove one.`);
    prices.set(path, price);
  }
  return Object.fromEntries(prices);
}

/** Undefined if nothing was chosen. Open paths that the form does not show stay as they are. */
export function readAccess({ who, price, pathPrices, openPaths }: TypedAccess): Access | undefined {
  if (!who) return undefined;
  const paths = takesOpenPaths(who) ? words(openPaths) : undefined;
  if (who !== 'paid') return { access: who as Access['access'], openPaths: paths, priceSatoshis: 0, pathPrices: {} };
  const priceSatoshis = price.trim() ? wholeNumber(price) : 0;
  if (priceSatoshis === undefined) throw new Error('The price must be a whole number of satoshis, such as 10.');
  const access = { access: 'public' as const, openPaths: paths, priceSatoshis, pathPrices: readPathPrices(pathPrices) };
  if (!hasPrice(access)) throw new Error('Name a price above 0, for all calls or for a path.');
  return access;
}

/** The options of the command line that change `before` to what is typed. */
export function accessFlags({ who, price, pathPrices, openPaths }: TypedAccess, before: Access = {}): string[] {
  if (!who) return [];
  const byPath = who === 'paid' ? pathPriceWords(pathPrices) : [];
  const prices = who === 'paid' ? [String(wholeNumber(price) ?? 0), ...byPath] : [];
  const open = takesOpenPaths(who) ? words(openPaths) : [];
  const dropsPrice =
    who === 'paid' ? !byPath.length && Object.keys(before.pathPrices ?? {}).length > 0 : who === 'public' && hasPrice(before);
  return [
    `--access ${who === 'paid' ? 'public' : who}`,
    ...(dropsPrice ? ['--no-price'] : []),
    ...prices.map((word) => `--price ${shellWord(word)}`),
    ...(takesOpenPaths(who) && !open.length && before.openPaths?.length ? ['--no-open-paths'] : []),
    ...open.map((path) => `--open-path ${shellWord(path)}`),
  ];
}
