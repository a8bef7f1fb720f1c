import { expect, test } from '@playwright/test';
import { explanation, isAboutData, stillServing } from '../../src/agent/problems';
import { memoryLimitBytes } from '../../src/agent/summary';
import type { Agent } from '../../src/api/schema';

test('a button takes the place of the advice to set its field', () => {
  const message = 'It used more than 512Mi of memory. Raise spec.resources.memoryLimit, or reduce its memory use.';
  const remedy = { arguments: { values: { 'resources.memoryLimit': '1Gi' } } as never };
  expect(explanation({ crashes: 1, message, remedy })).toBe('It used more than 512Mi of memory.');
  expect(explanation({ crashes: 1, message, remedy: {} })).toContain('Raise the memory limit under Settings, Size, or reduce');
});

test('a failure says once that an earlier release serves', () => {
  const ready = 'It ended. Its last lines were:\nno Release r1 is still serving.';
  expect(stillServing(ready, { crashes: 0, log: 'no' })).toBe('Release r1 is still serving.');
  expect(stillServing(ready, { crashes: 0, log: 'no Release r1 is still serving.' })).toBeUndefined();
});

test("a lack of disk or of a database's memory is about data, and the program's memory is not", () => {
  const about = (type: string, reason: string) =>
    isAboutData({ status: { conditions: [{ type, reason }] } } as Agent, { crashes: 0, reason });
  expect(about('Ready', 'InsufficientDisk')).toBe(true);
  expect(about('DatabasesReady', 'OutOfMemory')).toBe(true);
  expect(about('RolledOut', 'OutOfMemory')).toBe(false);
});

test("the chart's memory limit is that of all instances, and unknown while an earlier release serves", () => {
  const mebibytes = (resources: Agent['spec']['resources'], status?: Agent['status']) => {
    const limit = memoryLimitBytes({ metadata: { name: 'web' }, spec: { resources }, status });
    return limit && limit / 2 ** 20;
  };
  expect([mebibytes({}), mebibytes({ memory: '1Gi' }), mebibytes({ memoryLimit: '256Mi' }, { replicas: 3 })]).toEqual([512, 1024, 768]);
  expect(mebibytes({}, { release: 'r1', releases: [{ id: 'r2' }, { id: 'r1' }] })).toBeUndefined();
});
