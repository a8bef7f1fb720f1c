/** The steps of an import, and what follows if one fails. The command line's DatabaseImport takes the same ones. */

/** The backups under which the data before the import, and the dump, can be restored. */
export interface Staged {
  previous: string;
  imported: string;
  notes: string[];
}

const NOTE = 'note: ';

/** Reads the lines that staging printed. Kubernetes can report a broken connection as success, and then the names are missing. */
export function readStaged(output: string[], errors: string[]): Staged {
  const [previous, imported] = output.slice(-2);
  if (!previous || !imported) throw new Error('the connection was cut off');
  return { previous, imported, notes: errors.flatMap((line) => (line.startsWith(NOTE) ? line.slice(NOTE.length) : [])) };
}

/** The provider has reported the failure. After any other error, the request may still succeed. */
export class RequestFailed extends Error {}

/** The provider has not taken the request. */
export class RequestRefused extends Error {}

/** The database may hold a part of the dump, until the backup `previous` is restored. */
export class NotUndone extends Error {
  constructor(
    message: string,
    readonly previous: string,
  ) {
    super(message);
  }
}

export interface ImportSteps {
  /** The sentence that says how to go back. No list shows this backup until the dump is loaded. */
  wayBack: (backup: string) => string;
  stage: () => Promise<Staged>;
  deleteBackup: (backup: string) => Promise<unknown>;
  /** Returns the notes. */
  restore: (backup: string) => Promise<string[]>;
  /** Deletes a staged dump, and returns whether its restore has changed the data. */
  discard: (dump: string) => Promise<boolean>;
}

/** The operator's script says this when the volume of backups can grow, with the name to delete. */
const CAN_GROW = /grows once this import is deleted: .* (\d{8}T\d{6}Z)'/;

const why = (error: unknown) => (error instanceof Error ? error.message : String(error));
const unchanged = (error: unknown) => new Error(`The dump was not imported, and the database is as it was: ${why(error)}`);

async function stageWithRoom(steps: ImportSteps): Promise<Staged> {
  try {
    return await steps.stage();
  } catch (error) {
    const tooLarge = CAN_GROW.exec(why(error))?.[1];
    if (!tooLarge) throw error;
    await steps.deleteBackup(tooLarge);
    return steps.stage();
  }
}

/** Going back loses the writes since the import began, so it is done only if it is needed. */
async function afterFailure(steps: ImportSteps, { previous, imported }: Staged, failure: unknown): Promise<Error> {
  const wayBack = steps.wayBack(previous);
  if (failure instanceof RequestRefused) return unchanged(failure);
  if (!(failure instanceof RequestFailed))
    return new Error(`The import was not followed to its end (${why(failure)}). See the last restore. ${wayBack}`);
  try {
    if (!(await steps.discard(imported))) return unchanged(failure);
    await steps.restore(previous);
  } catch (error) {
    return new NotUndone(
      `The dump was not imported: ${why(failure)}. The database may hold a part of it (${why(error)}). ${wayBack}`,
      previous,
    );
  }
  return new Error(`The dump was not imported, and the database is back at ${previous}, without later writes: ${why(failure)}`);
}

export async function runImport(steps: ImportSteps): Promise<Staged> {
  const staged = await stageWithRoom(steps).catch((error) => Promise.reject(unchanged(error)));
  try {
    return { ...staged, notes: [...new Set([...staged.notes, ...(await steps.restore(staged.imported))])] };
  } catch (failure) {
    throw await afterFailure(steps, staged, failure);
  }
}
