import { useQuery } from '../api/query';
import { useTitle } from '../shell/page';
import { Loaded } from '../ui/Panel';

/** Shows the manual of the release that this provider runs. An empty `page` is its table of contents. */
export function ManualPage({ page }: { page: string }) {
  const query = useQuery('manual', () => import('./Manual'), 0);
  useTitle('Docs');
  return (
    <Loaded query={query} rows={6}>
      {({ Manual }) => <Manual page={page || 'README'} />}
    </Loaded>
  );
}
