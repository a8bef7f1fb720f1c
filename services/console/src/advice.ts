/** The server's advice in the words of a page, which has places and buttons where a terminal has commands. */

/**
 * Advice that has a place in the console, by the Java class that gives it. Each key quotes that class's source, and a test fails when
 * the source no longer has it. `$1` stands for the value of the first `%s`.
 */
export const PLACES: Record<string, Record<string, string>> = {
  StartingPort: {
    ': mandala agent set %s healthCheck.startupSeconds=SECONDS': ', allow more under Settings, Startup',
    ': mandala agent set %s healthCheck.path=PATH healthCheck.startupSeconds=SECONDS':
      ', give it a health check path and more seconds under Settings, Startup',
    'push with --port ': 'open Settings, Startup, and set Ports to ',
    'push with --no-port': 'empty Ports under Settings, Startup',
  },
  DataFiles: { 'push with --volume ': 'use the Data tab to add a volume for ' },
  UnusedDatabases: { ": mandala agent env set %s 'NAME=${{%s}}'": ' to ${{$2}} on the Variables tab' },
  PodDiagnosis: {
    'set spec.ports to []': 'empty Ports under Settings, Startup',
    'Raise spec.resources.memoryLimit': 'Raise the memory limit under Settings, Size',
  },
  SettingChange: { "first run 'mandala agent rollback %1$s --to newest'": 'first return to the newest release' },
  VariableService: { "first run 'mandala agent rollback %1$s --to newest'": 'first return to the newest release' },
  ApplicationExport: { "Run 'mandala agent suspend %1$s'": 'Suspend $1 under its Settings' },
  DomainService: { "first run 'mandala domains remove %2$s --project %3$s'": "first remove it under that agent's Settings" },
};

function patternOf(quote: string): RegExp {
  const parts = quote.split(/%(?:\d\$)?s/).map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  return new RegExp(parts.join(String.raw`(\S+)`));
}

const withPlaces = (message: string): string =>
  Object.values(PLACES)
    .flatMap((places) => Object.entries(places))
    .reduce((text, [quote, place]) => text.replace(patternOf(quote), place), message);

/** One sentence for a terminal, as ConditionMessage defines it. */
const HINT = /(?:^| )Hint: .*?(?:\.(?= )|$)/gm;

// A message can quote a tenant's text, so only words that mean nothing to a shell count as a command.
// Whoever is told to run `mandala console` is signing in from a terminal, and needs those words.
const COMMAND = String.raw`mandala (?!console)[a-z][\w ./:=@,-]*?`;
const QUOTED = new RegExp(String.raw`(: see | with | through |\b(?:[Rr]un|[Uu]se|[Ss]ee|from) )?['\x60](${COMMAND})['\x60]`, 'g');
const BARE = new RegExp(String.raw`(: | with |\brun )(${COMMAND})(?=[.,] |\.?$)`, 'gm');

function inWords(lead = ''): string {
  if (/: see|with|through/.test(lead)) return '';
  if (lead === ': ') return ' on the command line';
  if (lead === 'from ') return 'on the command line';
  return `${lead.replace('run', 'use').replace('Run', 'Use')}the command line`;
}

/** Hints go, and advice names the console's own place. Where there is none, its commands are taken out, for the page to fold them. */
export function splitAdvice(message: string): { words: string; commands: string[] } {
  const commands = new Set<string>();
  function take(_: string, lead: string | undefined, command: string) {
    commands.add(command);
    return inWords(lead);
  }
  const words = withPlaces(message.replace(HINT, '')).replace(QUOTED, take).replace(BARE, take).trim();
  return { words, commands: [...commands] };
}

/** Only the words of a status. A log after its first line stays whole. */
export const withoutCommands = (message: string): string => message.replace(/^.*/, (line) => splitAdvice(line).words);
