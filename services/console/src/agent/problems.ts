/** What a page says of an agent's problem, beside the button of its remedy. */
import { withoutCommands } from '../advice';
import type { Result } from '../api/client';
import type { Agent } from '../api/schema';
import { printable, withLocalTimes } from '../format';

export type Problem = Result<'agent.problems'>[number];

/** Volumes, databases and their backups are on the Data tab. */
export const isAboutData = ({ status }: Agent, { reason }: Problem): boolean =>
  reason === 'DiskLimitExceeded' ||
  reason === 'InsufficientDisk' ||
  reason === 'ScheduledBackupMissing' ||
  Boolean(status?.conditions?.some((condition) => condition.type === 'DatabasesReady' && condition.reason === reason));

/** Only the Ready condition says that an earlier release serves, and a problem may come from another one. */
export function stillServing(ready: string, { message, log }: Problem): string | undefined {
  const note = /Release \w+ is still serving\.$/.exec(ready)?.[0];
  return note && !`${message} ${log}`.includes(note) ? note : undefined;
}

/** What has happened, without commands or the advice to set a field that the remedy sets. */
export function explanation({ message = '', remedy }: Problem): string {
  const fields = Object.keys(valuesOf(remedy));
  const sentences = message.split(/(?<=\.) /).filter((sentence) => !fields.some((field) => sentence.includes(field)));
  return withLocalTimes(printable(withoutCommands(sentences.join(' '))));
}

/** The settings that a remedy changes, by path. */
export const valuesOf = (remedy: Problem['remedy']): Record<string, string> =>
  (remedy?.arguments as { values?: Record<string, string> } | undefined)?.values ?? {};
