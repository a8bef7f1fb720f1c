import { useEffect, useState } from 'preact/hooks';
import { manualEntrance } from '../manual/links';
import { session } from '../session/session';
import { Icon, Logo } from '../ui/Icon';
import { Palette } from './Palette';

/** Follows the system until the person chooses. */
export function restoreTheme(): void {
  try {
    document.documentElement.dataset.theme = localStorage.getItem('theme') ?? '';
  } catch {
    // The browser allows no storage.
  }
}

function switchTheme(): void {
  const { dataset } = document.documentElement;
  const dark = dataset.theme ? dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  dataset.theme = dark ? 'light' : 'dark';
  localStorage.setItem('theme', dataset.theme);
}

function Search({ project }: { project?: string }) {
  const [open, setOpen] = useState(false);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent) {
      if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      setOpen(true);
    }
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  return (
    <>
      <button type="button" class="search" aria-keyshortcuts="Control+K" onClick={() => setOpen(true)}>
        <Icon name="search" />
        <span>Go to</span>
        <kbd class="wide" aria-hidden="true">
          Ctrl K
        </kbd>
      </button>
      {open && <Palette project={project} onClose={() => setOpen(false)} />}
    </>
  );
}

export function Header({ project }: { project?: string }) {
  return (
    <header class="top">
      <a class="brand" href="/">
        <Logo /> <span>Mandala</span>
      </a>
      <nav aria-label="Main">
        {session.value && (
          <a class="wide" href="/">
            Projects
          </a>
        )}
        {session.value?.provider && <a href="/provider">Provider</a>}
        <a class="wide" href="/connect">
          Command line
        </a>
        <a href={manualEntrance(session.value?.provider)}>Docs</a>
        {session.value && <Search project={project} />}
        <button type="button" class="icon-button" aria-label="Switch between light and dark" onClick={switchTheme}>
          <Icon name="theme" />
        </button>
        {session.value ? (
          <a class="button icon-button" href="/account" aria-label="Account" title="Account">
            <Icon name="user" />
          </a>
        ) : (
          <a class="button" href="/sign-in">
            Sign in
          </a>
        )}
      </nav>
    </header>
  );
}
