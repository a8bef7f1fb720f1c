import { send } from '../api/client';
import { useQuery } from '../api/query';
import { Loaded } from '../ui/Panel';
import { textsAddress } from './files';
import { PARTS } from './links';
import { indexPages, type Match, type PageText } from './search';

const loadSearch = async () => indexPages((await (await send(textsAddress, {})).json()) as PageText[]);

function Part({ part, matches }: { part: string; matches: Match[] }) {
  return (
    <section class="stack" aria-label={`Found ${part.toLowerCase()}`}>
      <h2>{part}</h2>
      {matches.map(({ path, title, heading, excerpt }) => (
        <div key={path}>
          <a href={path}>{heading ? `${title}: ${heading}` : title}</a>
          <p class="muted">{excerpt}</p>
        </div>
      ))}
    </section>
  );
}

/** What a search finds, beginning with the part of the manual that the reader is in. */
export function Matches({ words, firstPart }: { words: string; firstPart: string }) {
  const query = useQuery('manual search', loadSearch, 0);
  return (
    <>
      <h1>Search the manual</h1>
      <Loaded query={query} rows={6}>
        {(search) => {
          const matches = search(words);
          if (!matches.length) return <p role="status">No page has all of these words. Try fewer, or others.</p>;
          return [...new Set([firstPart, ...PARTS])]
            .map((part) => ({ part, matches: matches.filter((match) => match.part === part) }))
            .map((found) => found.matches.length > 0 && <Part key={found.part} {...found} />);
        }}
      </Loaded>
    </>
  );
}
