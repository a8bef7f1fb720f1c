import { expect, test } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { PLACES, splitAdvice, withoutCommands } from '../../src/advice';

const split = (message: string) => Object.values(splitAdvice(message)).flat();

test('the server still gives each advice that has a place, in the quoted words', () => {
  for (const [name, places] of Object.entries(PLACES)) {
    const source = execFileSync('git', ['grep', '-h', '', '--', `:/*/src/main/*/${name}.java`], { cwd: test.info().project.testDir });
    expect(
      Object.keys(places).filter((quote) => !source.includes(quote)),
      `PLACES of src/advice.ts must quote ${name}.java`,
    ).toEqual([]);
  }
});

test("advice names the console's place, and then has no command", () => {
  const advice = {
    'If it needs more: mandala agent set web healthCheck.startupSeconds=SECONDS. If it is no server, push with --no-port.':
      'If it needs more, allow more under Settings, Startup. If it is no server, empty Ports under Settings, Startup.',
    'Unless it opens that one later, push with --port 3000.':
      'Unless it opens that one later, open Settings, Startup, and set Ports to 3000.',
    "Set the variable: mandala agent env set web 'NAME=${{REDIS_URL}}'.": 'Set the variable to ${{REDIS_URL}} on the Variables tab.',
    "it is rolled back: first run 'mandala agent rollback web --to newest'": 'it is rolled back: first return to the newest release',
  };
  expect(Object.keys(advice).flatMap(split)).toEqual(Object.values(advice));
});

test('any other command is taken out of its sentence', () => {
  expect(split('Save them: mandala agent cp web:/app/data saved. Then push with --volume /app/data.')).toEqual([
    'Save them on the command line. Then use the Data tab to add a volume for /app/data.',
    'mandala agent cp web:/app/data saved',
  ]);
  expect(split('Otherwise, run mandala agent set web healthCheck.port=81.')).toEqual([
    'Otherwise, use the command line.',
    'mandala agent set web healthCheck.port=81',
  ]);
  expect(split("name volumes from 'mandala data list'")).toEqual(['name volumes on the command line', 'mandala data list']);
  expect(split("it has no data: see 'mandala data list'")).toEqual(['it has no data', 'mandala data list']);
  expect(split('Push it with `mandala model push`.')).toEqual(['Push it.', 'mandala model push']);
});

test("a status keeps its advice without hints and commands, and a program's log stays whole", () => {
  const log = "Its last lines were:\nHint: Start it with 'mandala x'.";
  const statuses = {
    "It is full. Hint: Do so with 'mandala agent set' or here. Hint: Or not. It waits.": 'It is full. It waits.',
    "Hint: See 'mandala data list'. It waits. Hint: Use --port.": 'It waits.',
    "Delete a backup with 'mandala database delete-backup web', or make room with 'mandala agent set web'.":
      'Delete a backup, or make room.',
    "It resumes when the limit is raised: see 'mandala project limit demo'.": 'It resumes when the limit is raised.',
    "Top it up; 'mandala project get demo' shows the amount.": 'Top it up; the command line shows the amount.',
    'Sign one with mandala spore attest, and publish the bundle again.': 'Sign one, and publish the bundle again.',
    [log]: log,
  };
  expect(Object.keys(statuses).map(withoutCommands)).toEqual(Object.values(statuses));
});

test("the sign-in's command, a name and a shell's syntax stay text", () => {
  const messages = ["run 'mandala console' again", 'agent mandala is busy', "It wrote 'mandala x; rm y'."];
  expect(messages.flatMap(split)).toEqual(messages);
});
