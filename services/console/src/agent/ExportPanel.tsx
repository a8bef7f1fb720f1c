import { signal, useSignal } from '@preact/signals';
import { request, send } from '../api/client';
import type { Agent, Schema } from '../api/schema';
import { mainOf } from '../application/graph';
import { downloadFrom } from '../download';
import { bytes, printable } from '../format';
import { useOperation, useProject } from '../project/context';
import { poll } from '../terminal/oneOff';
import { DialogButton } from '../ui/Dialog';
import { Field } from '../ui/Form';
import { Panel } from '../ui/Panel';
import { Advice, Notice } from '../ui/Status';

interface ExportStatus extends Partial<Omit<Schema<'ExportStatus'>, 'state'>> {
  /** It is unknown if the bridge cannot say. The file may be whole then. */
  state: Schema<'ExportStatus'>['state'] | 'unknown';
}

const MIN_CHARACTERS = 12;

/** The last export of each application. It goes on while the person looks at other pages. */
const statuses = signal<Record<string, ExportStatus>>({});

const isOver = ({ state }: ExportStatus) => state !== 'waiting' && state !== 'running';
const fileName = (agent: string) => `${agent}.tar.age`;

/** The browser tells a page nothing about a download, so the bridge does. */
async function follow(key: string, statusUrl: string) {
  const show = (status: ExportStatus) => (statuses.value = { ...statuses.value, [key]: status });
  show({ state: 'waiting', message: 'starting' });
  await poll(Infinity, async () => {
    const status: ExportStatus = await (await send(statusUrl, {})).json();
    show(status);
    return isOver(status);
  }).catch((error: Error) => show({ state: 'unknown', message: error.message }));
}

function LeftOut({ secrets }: { secrets: string[] }) {
  if (!secrets.length) return null;
  return (
    <p>
      Hidden secrets are left out, and an import asks for them: <strong class="hosts">{secrets.join(', ')}</strong>.
    </p>
  );
}

function ExportNotice({ agent, status }: { agent: string; status: ExportStatus }) {
  const { state, message = '', sizeBytes = 0, hiddenSecrets = [], notes = [] } = status;
  if (state === 'failed')
    return (
      <Notice tone="bad">
        <strong>The export failed, and its file cannot be imported.</strong> <Advice message={message} />
      </Notice>
    );
  if (state === 'unknown')
    return (
      <Notice tone="warn">
        <Advice message={message} />
      </Notice>
    );
  if (state !== 'sent')
    return (
      <Notice tone="busy">
        Your browser is downloading {fileName(agent)}: {printable(message).replace('one-off pod', 'temporary instance').replace(/\.$/, '')}.{' '}
        <span aria-hidden>It has {bytes(sizeBytes)} so far.</span>
      </Notice>
    );
  return (
    <Notice tone="ok">
      <p>
        All of {fileName(agent)} ({bytes(sizeBytes)}) was sent to your browser.
      </p>
      <LeftOut secrets={hiddenSecrets} />
      {notes.map((note) => (
        <div>
          <Advice message={note} />
        </div>
      ))}
    </Notice>
  );
}

function HiddenSecrets({ main }: { main: string }) {
  const agents = useOperation('agent.list', {}, 0).data ?? [];
  const hidden = agents.filter((agent) => mainOf(agent) === main).flatMap(({ spec }) => spec.egress?.secrets ?? []);
  return <LeftOut secrets={[...new Set(hidden.flatMap(({ name }) => name ?? []))]} />;
}

export function ExportPanel({ agent }: { agent: Agent }) {
  const { id, command, needs, path } = useProject();
  const [passphrase, repeated] = [useSignal(''), useSignal('')];
  const main = mainOf(agent);
  const key = `${id}/${main}`;
  const status = statuses.value[key];
  async function start() {
    if (passphrase.value.length < MIN_CHARACTERS) throw new Error(`Give the passphrase at least ${MIN_CHARACTERS} characters.`);
    if (passphrase.value !== repeated.value) throw new Error('The passphrases differ.');
    const { fileUrl, statusUrl } = await request('POST', `${path}/agents/${main}/exports`, { body: { passphrase: passphrase.value } });
    passphrase.value = repeated.value = '';
    downloadFrom(fileUrl, fileName(main));
    void follow(key, statusUrl);
  }
  return (
    <Panel
      title="Export"
      about={`One encrypted file holds ${main} with its services, source, secrets and data. Any Mandala provider can import it.`}
      actions={
        <DialogButton
          label="Export application"
          title={`Export ${main}`}
          submit="Download"
          forbidden={needs('owner') ?? (status && !isOver(status) ? 'after this export' : undefined)}
          command={command(`agent export ${main} ${fileName(main)}`)}
          work={start}
        >
          <p>
            The application runs on, so later writes are missing. To move it, suspend it and its services first. Temporary instances copy
            the data, and are charged while they run.
          </p>
          <HiddenSecrets main={main} />
          <Field
            label="Passphrase"
            kind="secret"
            value={passphrase}
            required
            hint={`At least ${MIN_CHARACTERS} characters. Nobody can open the file without it. The provider encrypts with it, so use it nowhere else.`}
          />
          <Field label="Repeat the passphrase" kind="secret" value={repeated} required />
        </DialogButton>
      }
    >
      {status && <ExportNotice agent={main} status={status} />}
    </Panel>
  );
}
