import { useSignal } from '@preact/signals';
import { withoutCommands } from '../advice';
import { health } from '../agent/health';
import type { Job } from '../api/schema';
import { dateTime, printable, satoshis, shellWord } from '../format';
import { useOperation, useProject } from '../project/context';
import { Command } from '../ui/Copy';
import { Dialog, DialogButton } from '../ui/Dialog';
import { Button, Field, numberIn } from '../ui/Form';
import { Empty, Loaded, Panel } from '../ui/Panel';
import { Status, type Tone } from '../ui/Status';
import { Table } from '../ui/Table';

const TONES: Record<string, Tone> = { Completed: 'ok', Pending: 'busy', Running: 'busy', Failed: 'bad', TimedOut: 'bad', Cancelled: 'off' };
const SHOWN = 200;

function Submit() {
  const { call, command, needs } = useProject();
  const models = useOperation('model.list', {}, 0).data ?? [];
  const [chosen, prompt, tokens] = [useSignal(''), useSignal(''), useSignal('64')];
  const model = chosen.value || (models[0]?.id ?? '');
  const submit = (key: string) =>
    call('job.submit', {
      job: `job-${key.slice(0, 10)}`,
      request: { model, prompt: prompt.value, secret: true, maxTokens: numberIn(tokens, 'The number of tokens') },
    });
  return (
    <DialogButton
      primary
      label="New job"
      title="New job"
      submit="Submit"
      forbidden={needs('deployer')}
      command={command(`job submit --model ${shellWord(model)} --private PROMPT`)}
      work={submit}
    >
      <div class="fields">
        <Field label="Model" value={chosen} choices={models.map(({ id = '' }, index) => [index ? id : '', id])} />
        <Field label="Longest answer, in tokens" kind="number" value={tokens} />
      </div>
      <Field label="Prompt" kind="lines" value={prompt} required />
    </DialogButton>
  );
}

function Output({ job, onClose }: { job: string; onClose: () => void }) {
  const { command } = useProject();
  return (
    <Dialog title={`Output of ${job}`} onClose={onClose}>
      <div class="stack">
        <Loaded query={useOperation('job.output', { job }, 0)}>
          {({ text }) =>
            text == null ? (
              <>
                <p>It is large or binary. This command downloads it.</p>
                <Command text={command(`job output ${job}`)} />
              </>
            ) : (
              <pre>{printable(text).trim() || 'The output is empty.'}</pre>
            )
          }
        </Loaded>
      </div>
    </Dialog>
  );
}

export function JobsPage() {
  const { call, command, needs } = useProject();
  const query = useOperation('job.list', {}, 3000);
  const opened = useSignal('');
  function actions(resource: Job) {
    const { phase = 'Pending' } = resource.status ?? {};
    const job = resource.metadata.name;
    if (phase === 'Completed')
      return (
        <Button forbidden={needs('deployer')} onClick={() => (opened.value = job)}>
          Output
        </Button>
      );
    if (TONES[phase] !== 'busy') return <span class="muted">{printable(withoutCommands(health(resource).message))}</span>;
    return (
      <DialogButton
        dangerous
        label="Cancel job"
        title={`Cancel ${job}`}
        forbidden={needs('deployer')}
        command={command(`job cancel ${job}`)}
        work={() => call('job.cancel', { job })}
      >
        <p>What it has used so far is charged.</p>
      </DialogButton>
    );
  }
  return (
    <Panel
      title="Jobs"
      about={`Prompts that wait in a fair queue, and end with a signed receipt. The newest ${SHOWN} are shown.`}
      actions={<Submit />}
    >
      <Loaded query={query}>
        {(jobs) =>
          jobs.length ? (
            <Table
              rows={jobs.slice(-SHOWN).reverse()}
              id={(job) => job.metadata.name}
              columns={[
                { title: 'Job', cell: ({ metadata }) => metadata.name },
                { title: 'State', cell: ({ status: { phase = 'Pending' } = {} }) => <Status tone={TONES[phase] ?? 'off'} word={phase} /> },
                { title: 'Runs', cell: ({ spec }) => spec.model ?? spec.program?.image },
                { title: 'Submitted', cell: ({ metadata }) => dateTime(metadata.creationTimestamp) },
                { title: 'Cost', kind: 'number', cell: ({ status }) => status?.costSatoshis != null && satoshis(status.costSatoshis) },
                { title: 'Actions', kind: 'actions', cell: actions },
              ]}
            />
          ) : (
            <Empty icon="chat">No job was submitted yet.</Empty>
          )
        }
      </Loaded>
      {opened.value && <Output job={opened.value} onClose={() => (opened.value = '')} />}
    </Panel>
  );
}
