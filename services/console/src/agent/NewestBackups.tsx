import { withoutCommands } from '../advice';
import type { Agent } from '../api/schema';
import { engineName } from '../database/engines';
import { dateTime, printable } from '../format';
import { Panel } from '../ui/Panel';
import { Status, type Tone } from '../ui/Status';
import { Table } from '../ui/Table';

const TONES: Record<string, Tone> = { Scheduled: 'ok', Overdue: 'bad' };

/** When the volume and each database were last backed up, by the tenant and by the provider. */
export function NewestBackups({ agent }: { agent: Agent }) {
  const backups = agent.status?.backups;
  if (!backups?.length) return null;
  return (
    <Panel title="Newest backups">
      <Table
        rows={backups}
        id={({ name, owner }) => `${name} ${owner}`}
        columns={[
          { title: 'Data', cell: ({ name }) => (name === 'storage' ? 'Files' : engineName(name)) },
          { title: 'Backed up by', cell: ({ owner }) => (owner === 'Tenant' ? 'You' : 'The provider') },
          { title: 'Newest', cell: ({ newestAt }) => (newestAt ? dateTime(newestAt) : 'None') },
          { title: 'State', cell: ({ state = 'Unknown' }) => <Status tone={TONES[state] ?? 'off'} word={state} /> },
          { title: 'Note', cell: ({ message = '' }) => printable(withoutCommands(message)) },
        ]}
      />
    </Panel>
  );
}
