import { type Signal, signal, useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { useAction } from '../api/action';
import { ApiError } from '../api/client';
import type { Agent } from '../api/schema';
import { plural, shellWord } from '../format';
import { useOperation, useProject } from '../project/context';
import { DialogButton } from '../ui/Dialog';
import { Button, Field, Form } from '../ui/Form';
import { Icon } from '../ui/Icon';
import { Empty, Loaded, Panel } from '../ui/Panel';
import { Notice } from '../ui/Status';
import { downtime } from './ReleasesTab';
import { bySecrecy, changeOf, type Edits, isVariableName, looksSecret, parseEnv, type Variable } from './variables';

/** Edits outlast a visit to another tab of the agent. */
const drafts = new Map<string, Signal<Edits>>();

function edit(edits: Signal<Edits>, name: string, value: Required<Variable> | null | undefined): void {
  const next = new Map(edits.value);
  if (value === undefined) next.delete(name);
  else next.set(name, value);
  edits.value = next;
}

function Row({ name, stored, edits, readOnly }: { name: string; stored?: Variable; edits: Signal<Edits>; readOnly: boolean }) {
  const edited = edits.value.get(name);
  const change = changeOf(stored, edited);
  const secret = (edited ?? stored)?.secret ?? false;
  const value = (edited ?? stored)?.value ?? '';
  const shared = {
    'aria-label': `Value of ${name}`,
    value,
    disabled: readOnly || edited === null,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) =>
      edit(edits, name, stored?.secret && !currentTarget.value ? undefined : { name, secret, value: currentTarget.value }),
  };
  return (
    <div class="variable">
      <code>{name}</code>
      {value.includes('\n') && !secret ? (
        <textarea {...shared} rows={3} />
      ) : secret ? (
        <input {...shared} type="password" autocomplete="new-password" placeholder="Secret: type to replace" />
      ) : (
        <input {...shared} type="text" autocomplete="off" spellcheck={false} />
      )}
      <span class={`change ${change === 'removed' ? 'bad' : 'info'}`}>{change}</span>
      {!readOnly && (
        <button
          type="button"
          class="icon-button"
          aria-label={`${change ? 'Undo the change of' : 'Remove'} ${name}`}
          onClick={() => edit(edits, name, change ? undefined : null)}
        >
          <Icon name={change ? 'undo' : 'close'} />
        </button>
      )}
    </div>
  );
}

function AddButtons({ edits, stored }: { edits: Signal<Edits>; stored: Map<string, Variable> }) {
  const forbidden = useProject().needs('deployer');
  const [name, value, kind, pasted] = [useSignal(''), useSignal(''), useSignal(''), useSignal('')];
  async function add() {
    const wanted = name.value.trim();
    if (!isVariableName(wanted)) throw new Error('A name has letters, digits and _, and does not begin with a digit.');
    edit(edits, wanted, {
      name: wanted,
      value: value.value,
      secret: kind.value ? kind.value === 'secret' : looksSecret(wanted, value.value),
    });
    name.value = value.value = '';
  }
  async function paste() {
    for (const variable of parseEnv(pasted.value))
      edit(edits, variable.name, { ...variable, secret: stored.get(variable.name)?.secret ?? variable.secret });
    pasted.value = '';
  }
  return (
    <>
      <DialogButton label="Paste .env" title="Paste a .env file" submit="Add" forbidden={forbidden} work={paste}>
        <Field
          label="Lines of NAME=VALUE"
          kind="lines"
          value={pasted}
          required
          hint="Names such as API_KEY or TOKEN become secrets. Nothing changes until you apply."
        />
      </DialogButton>
      <DialogButton label="Add variable" title="Add a variable" submit="Add" forbidden={forbidden} work={add}>
        <Field label="Name" value={name} required />
        <Field label="Value" value={value} />
        <Field
          label="Kind"
          value={kind}
          hint="A secret cannot be read back."
          choices={[
            ['', 'Secret if it looks like one'],
            ['secret', 'Secret'],
            ['plain', 'Plain'],
          ]}
        />
      </DialogButton>
    </>
  );
}

export function VariablesTab({ agent }: { agent: Agent }) {
  const { id, call, command, needs } = useProject();
  const { name, generation } = agent.metadata;
  const readOnly = Boolean(needs('deployer'));
  const query = useOperation(readOnly ? 'variable.list' : 'variable.values', { agent: name });
  const stored = new Map(query.data?.map(({ name = '', secret = false, value }) => [name, { name, secret, value }]));
  const edits = drafts.get(`${id} ${name}`) ?? signal<Edits>(new Map());
  drafts.set(`${id} ${name}`, edits);

  const changes = [...edits.value].filter(([name, edited]) => changeOf(stored.get(name), edited));
  const basedOn = useRef(generation);
  if (!changes.length) basedOn.current = generation;
  const set = changes.flatMap(([, edited]) => edited ?? []);
  const unset = changes.flatMap(([name, edited]) => (edited ? [] : name));

  const apply = useAction(async () => {
    try {
      await call('variable.set', { agent: name, ...bySecrecy(set), unset, generation: basedOn.current ?? generation, unpin: true });
      edits.value = new Map();
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 409)) throw error;
      basedOn.current = undefined;
      query.reload();
      throw new Error(`${error.message}. Your edits are kept: check them against the current values, and apply again.`, { cause: error });
    }
  });
  const words = set.map((variable) => (variable.secret ? `--secret ${variable.name}` : shellWord(`${variable.name}=${variable.value}`)));
  const commands = [set.length && `agent env set ${name} ${words.join(' ')}`, unset.length && `agent env unset ${name} ${unset.join(' ')}`];
  const names = [...new Set([...stored.keys(), ...set.map((variable) => variable.name)])];

  return (
    <Panel
      title="Variables"
      about="The program's environment. Secrets can be replaced, but not read."
      actions={<AddButtons edits={edits} stored={stored} />}
    >
      <Loaded query={query}>
        {() =>
          names.length ? (
            <div class="variables">
              {names.map((name) => (
                <Row key={name} name={name} stored={stored.get(name)} edits={edits} readOnly={readOnly} />
              ))}
            </div>
          ) : (
            <Empty icon="key" command={command(`agent env set ${name} NAME=VALUE`)}>
              This agent has no variables.
            </Empty>
          )
        }
      </Loaded>
      {changes.length > 0 && (
        <Form
          action={apply}
          kind="primary"
          submit={`Apply ${plural(changes.length, 'change')}`}
          command={commands.flatMap((text) => (text ? command(text) : [])).join(' && ')}
        >
          <Notice tone="info" action={<Button onClick={() => (edits.value = new Map())}>Discard</Button>}>
            Not applied yet. Applying makes one new release{agent.spec.release && ' of the newest source, and ends the rollback'}.{' '}
            {downtime(agent)}
          </Notice>
        </Form>
      )}
    </Panel>
  );
}
