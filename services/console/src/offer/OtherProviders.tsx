import { request } from '../api/client';
import { useQuery } from '../api/query';
import { printable, webAddress } from '../format';
import { Panel } from '../ui/Panel';
import { Table } from '../ui/Table';

/** Strangers wrote all of this, so a link shows its own address and never a name. */
export function OtherProviders() {
  const providers = useQuery('network', () => request('GET', '/network'), 60_000).data?.providers;
  if (!providers?.length) return null;
  return (
    <Panel
      title="Other providers"
      about="You can run copies of an agent at several providers. These announce themselves on the open network, and nobody has checked them."
    >
      <Table
        rows={providers}
        id={({ peerId }) => peerId}
        columns={[
          { title: 'Name', cell: ({ name }) => <strong class="hosts">{printable(name)}</strong> },
          { title: 'Region', cell: ({ region }) => <span class="hosts">{printable(region ?? '')}</span> },
          {
            title: 'Address',
            cell: ({ bridgeUrl }) => (
              <a class="hosts" href={webAddress(bridgeUrl)} rel="nofollow noreferrer ugc">
                {bridgeUrl}
              </a>
            ),
          },
        ]}
      />
    </Panel>
  );
}
