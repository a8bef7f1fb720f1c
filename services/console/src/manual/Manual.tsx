import { useLocation } from 'preact-iso';
import { useEffect } from 'preact/hooks';
import { useQuery } from '../api/query';
import { NotFound } from '../shell/page';
import { Loaded } from '../ui/Panel';
import { pages } from './files';
import { pagePath, partOf, PARTS, searchQuery } from './links';
import { loadPage } from './markdown';
import { Matches } from './Matches';

function Page({ page }: { page: string }) {
  const query = useQuery(`manual ${page}`, () => loadPage(page), 0);
  useEffect(() => void document.getElementById(location.hash.slice(1))?.scrollIntoView(), [query.data]);
  return (
    <Loaded query={query} rows={6}>
      {(content) => content ?? <NotFound />}
    </Loaded>
  );
}

function Contents({ page }: { page: string }) {
  // On a narrow screen the contents stand above the page, which an open part would push out of sight.
  const isBesidePage = matchMedia('(width >= 880px)').matches;
  return PARTS.map((part) => (
    <details key={isBesidePage ? part : `${part} ${page}`} open={isBesidePage && part === partOf(page)}>
      <summary>{part}</summary>
      {pages
        .filter(({ name }) => partOf(name) === part)
        .map(({ name, title }) => (
          <a key={name} href={pagePath(name)} aria-current={name === page ? 'page' : undefined}>
            {title}
          </a>
        ))}
    </details>
  ));
}

export function Manual({ page }: { page: string }) {
  const { path, query, route } = useLocation();
  const words = query.search ?? '';
  return (
    <div class="manual-frame">
      <nav class="manual-sidebar" aria-label="Manual">
        <input
          type="search"
          aria-label="Search the manual"
          placeholder="Search the manual"
          maxLength={200}
          value={words}
          onInput={({ currentTarget }) => route(path + searchQuery(currentTarget.value), words !== '')}
        />
        <Contents page={page} />
      </nav>
      <article class="manual stack">{words.trim() ? <Matches words={words} firstPart={partOf(page)} /> : <Page page={page} />}</article>
    </div>
  );
}
