import { withoutCommands } from '../advice';
import { health } from '../agent/health';
import type { Spore } from '../api/schema';
import { printable, webAddress } from '../format';
import { DialogButton } from '../ui/Dialog';
import { Panel } from '../ui/Panel';
import { Status } from '../ui/Status';
import { Table } from '../ui/Table';
import { useOperation, useProject } from './context';

function SporeActions({ spore: { metadata, status } }: { spore: Spore }) {
  const { call, command, needs } = useProject();
  const spore = metadata.name;
  const shared = { forbidden: needs('deployer') };
  return (
    <>
      {(status?.history?.length ?? 0) > 1 && (
        <DialogButton
          {...shared}
          label="Roll back"
          title={`Roll back ${spore}`}
          command={command(`spore rollback ${spore}`)}
          work={() => call('spore.rollback', { spore })}
        >
          <p>The previous bundle starts beside this one, and takes over when it is ready.</p>
        </DialogButton>
      )}
      <DialogButton
        {...shared}
        dangerous
        label="Stop"
        title={`Stop ${spore}`}
        command={command(`spore stop ${spore}`)}
        work={() => call('spore.stop', { spore })}
      >
        <p>Its address stops answering. The command mandala spore run starts it again.</p>
      </DialogButton>
    </>
  );
}

/** Shown only if there are any: bundles are signed on the command line. */
export function Spores() {
  const spores = useOperation('spore.list', {}, 10_000).data;
  if (!spores?.length) return null;
  return (
    <Panel title="Spores" about="Signed services.">
      <Table
        rows={spores}
        id={(spore) => spore.metadata.name}
        columns={[
          {
            title: 'Name',
            cell: ({ metadata, status }) => (
              <a href={webAddress(status?.url)} target="_blank" rel="noreferrer">
                {metadata.name}
              </a>
            ),
          },
          { title: 'State', cell: (spore) => <Status {...health(spore)} /> },
          {
            title: 'Version',
            cell: ({ status }) => printable(status?.history?.find(({ digest }) => digest === status.digest)?.version ?? ''),
          },
          { title: 'Details', cell: (spore) => <span class="muted">{printable(withoutCommands(health(spore).message))}</span> },
          { title: 'Actions', kind: 'actions', cell: (spore) => <SporeActions spore={spore} /> },
        ]}
      />
    </Panel>
  );
}
