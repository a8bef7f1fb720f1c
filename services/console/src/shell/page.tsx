import { useEffect } from 'preact/hooks';
import { Empty } from '../ui/Panel';

export function useTitle(title: string): void {
  useEffect(() => void (document.title = `${title} · Mandala`), [title]);
}

export function NotFound() {
  const home = (
    <a class="button" href="/">
      Go to the start
    </a>
  );
  return (
    <div class="panel">
      <Empty icon="search" action={home}>
        There is no page at this address.
      </Empty>
    </div>
  );
}
