import { expect, test } from '@playwright/test';
import { gunzipSync, gzipSync } from 'node:zlib';
import { packDump } from '../../src/database/dump';
import { withBackupTimes } from '../../src/database/engines';
import { type ImportSteps, readStaged, RequestFailed, RequestRefused, runImport } from '../../src/database/importing';

const SQL = "insert into t values ('Zoë');\r\n";
const pack = (content: Buffer) => packDump(new Blob([new Uint8Array(content)]));

test('a dump arrives as UTF-8 without a byte order mark, plain or in gzip', async () => {
  const utf16 = () => Buffer.from(`\uFEFF${SQL}`, 'utf16le');
  for (const plain of [Buffer.from(SQL), Buffer.from(`\uFEFF${SQL}`), utf16(), utf16().swap16()]) {
    for (const file of [plain, gzipSync(plain)]) expect(gunzipSync(await (await pack(file)).arrayBuffer())).toEqual(Buffer.from(SQL));
  }
});

test('an empty, cut or zipped dump is not sent', async () => {
  await expect(pack(Buffer.alloc(0))).rejects.toThrow('empty');
  await expect(pack(gzipSync(SQL).subarray(0, -4))).rejects.toThrow('cut off');
  await expect(pack(Buffer.from('PK\x03\x04'))).rejects.toThrow('zip');
});

test('the two backups of an import can be told apart', () => {
  expect(withBackupTimes('20260101T100007Z and 20260101T100008Z')).toMatch(/\d:\d\d:07 and .*\d:\d\d:08$/);
});

test('a dump counts as staged only if the names of both backups arrived', () => {
  expect(readStaged(['old', 'new'], ['checking', 'note: no users'])).toEqual({ previous: 'old', imported: 'new', notes: ['no users'] });
  for (const output of [[], ['old']]) expect(() => readStaged(output, [])).toThrow('cut off');
});

const FULL = new Error("it grows once this import is deleted: 'mandala database delete-backup a redis 20260101T000000Z'");
const FAILED = new RequestFailed('bad row');

for (const [behavior, failures, changed, expected, words] of [
  ['stages again after the volume was too small', [FULL], false, 'stage, delete 20260101T000000Z, stage, restore new', 'done'],
  ['keeps later writes if a failed load changed nothing', [null, FAILED], false, 'stage, restore new, discard', 'as it was'],
  ['goes back if a failed load changed the data', [null, FAILED], true, 'stage, restore new, discard, restore old', 'back at old'],
  ['says so if it cannot go back', [null, FAILED, null, FAILED], true, 'stage, restore new, discard, restore old', 'undo with old'],
  ['changes nothing if its load is refused', [null, new RequestRefused('sign in')], true, 'stage, restore new', 'as it was'],
  ['leaves a load alone that may still succeed', [null, new Error('offline')], true, 'stage, restore new', 'not followed'],
] as const) {
  test(`an import ${behavior}`, async () => {
    const taken: string[] = [];
    async function step<T>(name: string, result: T) {
      const failure = failures[taken.push(name) - 1];
      if (failure) throw failure;
      return result;
    }
    const steps: ImportSteps = {
      wayBack: (backup) => `undo with ${backup}`,
      stage: () => step('stage', { previous: 'old', imported: 'new', notes: [] }),
      deleteBackup: (backup) => step(`delete ${backup}`, []),
      restore: (backup) => step(`restore ${backup}`, []),
      discard: () => step('discard', changed),
    };

    expect(await runImport(steps).then(() => 'done', String)).toContain(words);
    expect(taken.join(', ')).toBe(expected);
  });
}
