/** Carries dumps between the browser and a database's one-off pod. */
import { ApiError, operation } from '../api/client';
import { whileAttended } from '../terminal/attended';
import { type AgentPath, download, upload } from '../terminal/exec';
import { inOneOffPod, type OneOff, poll } from '../terminal/oneOff';
import { checkGzip, packDump } from './dump';
import { type Engine, tool } from './engines';
import { readStaged, RequestFailed, RequestRefused, runImport, type Staged } from './importing';

export type Database = OneOff & { engine: Engine };

const REQUEST_MINUTES = 60;

const lines = (text = '') => text.split('\n').filter(Boolean);

function inToolsPod<T>(database: Database, doing: string, run: (path: AgentPath, pod: string) => Promise<T>) {
  return inOneOffPod(database, (pod) => {
    database.progress(doing);
    return run(`/projects/${database.project}/agents/${database.agent}`, pod);
  });
}

const DOING = {
  backup: 'Making a first backup, whose volume the import needs',
  restore: 'Loading the data',
  deletion: 'Asking for more room for backups',
};

/** Waits for the request's end, and returns its notes. */
async function ask({ project, agent, engine, progress }: Database, kind: keyof typeof DOING, backup = ''): Promise<string[]> {
  progress(DOING[kind]);
  const id = await whileAttended(() =>
    kind === 'backup'
      ? operation(project, 'database.backup', { agent, engine })
      : operation(project, kind === 'restore' ? 'database.restore' : 'database.delete-backup', { agent, engine, backup }),
  ).catch((error) => {
    throw error instanceof ApiError && error.status >= 400 && error.status < 500 ? new RequestRefused(error.message) : error;
  });
  const warning = kind === 'restore' ? ', and the restore may have replaced the data all the same' : '';
  return poll(REQUEST_MINUTES, async () => {
    const { metadata, status } = await operation(project, 'agent.get', { agent });
    if (!Object.values(metadata.annotations ?? {}).includes(id)) throw new Error(`a later request replaced this one${warning}`);
    const database = status?.databases?.find(({ name }) => name === engine);
    if (!database) throw new Error(`the database was removed from the agent meanwhile${warning}`);
    const request = database[kind];
    if (request?.id !== id) return undefined;
    if (request.state === 'Failed') throw new RequestFailed(request.message ?? `the ${kind} failed`);
    return request.state === 'Done' && database.state === 'Ready' ? lines(request.notes) : undefined;
  });
}

/** The dump is in gzip, and whole. */
export async function exportDump(database: Database): Promise<Blob> {
  try {
    const output = await inToolsPod(database, 'Receiving the dump', (path, pod) => download(path, pod, tool('export')));
    await checkGzip(output);
    return output;
  } catch (error) {
    throw new Error(`Nothing was exported: ${(error as Error).message}`, { cause: error });
  }
}

export const restoreBackup = (database: Database, backup: string): Promise<string[]> => ask(database, 'restore', backup);

export function importDump(database: Database, file: Blob): Promise<Staged> {
  const wayBack = (backup: string) =>
    `To undo the import, restore the backup of ${backup}, or run 'mandala database restore ${database.agent} ${database.engine} --from ${backup} -p ${database.project}'`;
  let undo = '';
  const loading = { ...database, progress: (message: string) => database.progress(`${message}. ${undo}`) };
  return runImport({
    wayBack,
    async stage() {
      const dump = await packDump(file);
      const all = await operation(database.project, 'database.list', { agent: database.agent });
      if (!all.some(({ name, backups }) => name === database.engine && backups?.length)) await ask(database, 'backup');
      const { output, errors } = await inToolsPod(database, 'Sending the dump and checking it', (path, pod) =>
        upload(path, pod, tool('stage'), dump),
      );
      const staged = readStaged(lines(await output.text()), lines(errors));
      undo = wayBack(staged.previous);
      return staged;
    },
    deleteBackup: (backup) => ask(database, 'deletion', backup),
    restore: (backup) => ask(loading, 'restore', backup),
    async discard(dump) {
      const output = await inToolsPod(database, 'Removing the dump, which could not be loaded', (path, pod) =>
        download(path, pod, tool('discard', dump)),
      );
      return (await output.text()).trim() === 'changed';
    },
  });
}
