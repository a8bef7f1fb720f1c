/** Finds the sections of the manual that have all the words of a search. */
import MiniSearch from 'minisearch';
import { anchor, pagePath, partOf } from './links';

export interface PageText {
  name: string;
  title: string;
  text: string;
}

export interface Match {
  part: string;
  title: string;
  /** It is empty for the text before a page's first section. */
  heading: string;
  path: string;
  excerpt: string;
}

const PAGES_PER_PART = 6;
const EXCERPT_CHARACTERS = 160;

const plain = (markdown: string): string =>
  markdown
    .replace(/<!--.*?-->|```\w*|^\|[-|: ]+$/gm, '')
    .replace(/!?\[([^\]]*)]\([^)]*\)/g, '$1')
    .replace(/[`*]/g, '')
    .replace(/[\s|]+/g, ' ')
    .trim();

function sectionsOf({ name, title, text }: PageText) {
  const sections = [{ heading: '', path: pagePath(name), text: '' }];
  let inCode = false;
  for (const line of text.split('\n')) {
    if (line.trimStart().startsWith('```')) inCode = !inCode;
    const [, level, heading = ''] = (!inCode && /^(#+) (.*)/.exec(line)) || [];
    const last = sections.at(-1);
    if (!level && last) last.text += `${line}\n`;
    else if (level !== '#') sections.push({ heading: plain(heading), path: `${pagePath(name)}#${anchor(heading)}`, text: '' });
  }
  return sections.map((section) => ({ ...section, name, title, text: plain(section.text) }));
}

function excerpt(text: string, term = ''): string {
  const start = text.lastIndexOf(' ', text.toLowerCase().indexOf(term) - EXCERPT_CHARACTERS / 4) + 1;
  const end = text.indexOf(' ', start + EXCERPT_CHARACTERS);
  return `${start ? '… ' : ''}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`;
}

/** The returned search gives the best pages of each part of the manual, each with its best section. */
export function indexPages(pages: PageText[]): (words: string) => Match[] {
  const sections = pages.flatMap(sectionsOf);
  const index = new MiniSearch({
    fields: ['title', 'heading', 'text'],
    tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
    searchOptions: { prefix: true, combineWith: 'AND', boost: { title: 2, heading: 3 } },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (words) => {
    const exact = index.search(words);
    const matches = new Map<string, Match>();
    for (const { id, terms } of exact.length ? exact : index.search(words, { fuzzy: 0.2 })) {
      const section = sections[id as number];
      if (!section || matches.has(section.name)) continue;
      const { name, title, heading, path, text } = section;
      const part = partOf(name);
      if ([...matches.values()].filter((match) => match.part === part).length < PAGES_PER_PART)
        matches.set(name, { part, title, heading, path, excerpt: excerpt(text, terms[0]) });
    }
    return [...matches.values()];
  };
}
