import { day } from '../format';
import { useOperation, useProject } from '../project/context';
import { DialogButton } from '../ui/Dialog';
import { Panel } from '../ui/Panel';
import { Status } from '../ui/Status';
import { Table } from '../ui/Table';

function VolumeActions({ agent, name }: { agent: string; name: string }) {
  const { call, command, needs } = useProject();
  const members = { agent, volumes: [name] };
  return (
    <>
      <DialogButton
        label="Restore"
        title={`Give ${name} back to ${agent}`}
        forbidden={needs('admin')}
        command={command(`data restore ${agent} --volume ${name}`)}
        work={() => call('data.restore', members)}
      >
        <p>The volume that it replaces is kept here as removed data.</p>
      </DialogButton>
      <DialogButton
        dangerous
        label="Purge"
        title={`Delete ${name} for good`}
        typedName={agent}
        forbidden={needs('admin')}
        command={command(`data purge ${agent} --volume ${name}`)}
        work={() => call('data.purge', members)}
      >
        <p>This cannot be undone.</p>
      </DialogButton>
    </>
  );
}

/** Of one agent or of all; shown only if there is any. */
export function RemovedData({ agent }: { agent?: string }) {
  const volumes = useOperation('data.list', {}).data?.filter((volume) => !agent || volume.agent === agent);
  if (!volumes?.length) return null;
  return (
    <Panel title="Removed data" about="Volumes of deleted agents and databases are kept for a while.">
      <Table
        rows={volumes}
        id={({ name }) => name}
        columns={[
          { title: 'Agent', cell: (volume) => volume.agent },
          { title: 'Content', cell: ({ content, size }) => `${content}, ${size}` },
          { title: 'Removed', cell: ({ removedAt }) => day(removedAt) },
          { title: 'Kept until', cell: ({ keptUntil }) => (keptUntil ? day(keptUntil) : 'it is purged') },
          {
            title: 'Actions',
            kind: 'actions',
            cell: ({ agent = '', name = '', request }) =>
              request ? <Status tone="busy" word={request} /> : <VolumeActions agent={agent} name={name} />,
          },
        ]}
      />
    </Panel>
  );
}
