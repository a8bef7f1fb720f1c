import { useState } from 'preact/hooks';
import { withoutCommands } from '../advice';
import type { Result } from '../api/client';
import { printable } from '../format';
import { Notice } from '../ui/Status';
import { databaseStatus, withBackupTimes } from './engines';

type Database = Result<'database.list'>[number];

const KINDS = ['backup', 'restore', 'deletion'] as const;
type Kind = (typeof KINDS)[number];

function LastRequest({ kind, request }: { kind: Kind; request: Database[Kind] }) {
  if (!request?.state) return null;
  return (
    <Notice tone={databaseStatus(request.state).tone}>
      <strong>
        Last {kind}: {request.state.toLowerCase()}.
      </strong>{' '}
      {printable(request.state === 'Failed' ? withoutCommands(request.message ?? '') : withBackupTimes(request.message ?? ''))}
    </Notice>
  );
}

/** The state of a database's requests. A new one shows at once, while the status still has the one that it replaces. */
export function useRequests(database: Database) {
  const [replaced, setReplaced] = useState<Partial<Record<Kind, string>>>({});
  const idOf = (kind: Kind) => database[kind]?.id ?? '';
  async function ask(kind: Kind, sent: Promise<unknown>) {
    await sent;
    setReplaced((before) => ({ ...before, [kind]: idOf(kind) }));
  }
  const notices = KINDS.map((kind) =>
    replaced[kind] === idOf(kind) ? (
      <Notice tone="busy">Starting the {kind}…</Notice>
    ) : (
      <LastRequest kind={kind} request={database[kind]} />
    ),
  );
  return { ask, notices };
}
