import { useSignal } from '@preact/signals';
import type { Members as MembersOf } from '../api/client';
import { dateTime, day, printable, shellWord, shortKey } from '../format';
import { useOperation, useProject } from '../project/context';
import { session } from '../session/session';
import { CopyButton } from '../ui/Copy';
import { DialogButton, OneTimeValue } from '../ui/Dialog';
import { Field } from '../ui/Form';
import { Empty, Loaded, Panel } from '../ui/Panel';
import { Status } from '../ui/Status';
import { Table } from '../ui/Table';

const CALLER = ['caller', 'Caller: only calls the agents of this project'] as const;
const VIEWER = ['viewer', 'Viewer: opens agents, and reads all but values of variables'] as const;
const ADMIN = ['admin', 'Admin: all but owners and deleting the project'] as const;

function Members() {
  const { call, word, needs } = useProject();
  const [key, role] = [useSignal(''), useSignal('admin')];
  const member = { identityKey: key.value.trim().toLowerCase(), role: role.value as MembersOf<'member.put'>['member']['role'] };
  const add = (
    <DialogButton
      label="Add member"
      title="Add a member, or change a role"
      submit="Save"
      forbidden={needs('admin')}
      command={`mandala project admin add ${word} ${shellWord(member.identityKey || 'KEY')} --role ${role}`}
      work={() => call('member.put', { member })}
    >
      <Field label="Identity key" value={key} required hint="They find it under Account, or with mandala whoami." />
      <Field label="Role" value={role} choices={[VIEWER, ADMIN, ['owner', 'Owner: everything']]} />
    </DialogButton>
  );
  const remove = ({ identityKey = '' }) => (
    <DialogButton
      dangerous
      label="Remove"
      title={`Remove ${shortKey(identityKey)}`}
      forbidden={needs('admin')}
      command={`mandala project admin remove ${word} ${identityKey}`}
      work={() => call('member.remove', { identityKey })}
    >
      <p>This key loses its access at once. The last owner cannot be removed.</p>
    </DialogButton>
  );
  return (
    <Panel title="Members" actions={add}>
      <Loaded query={useOperation('member.list', {}, 15_000)} rows={1}>
        {(members) => (
          <Table
            rows={members}
            id={({ identityKey }) => identityKey}
            columns={[
              {
                title: 'Key',
                cell: ({ identityKey = '' }) => [
                  <code>{shortKey(identityKey)}</code>,
                  <CopyButton text={identityKey} what="key" />,
                  identityKey === session.value?.identityKey && 'you',
                ],
              },
              { title: 'Role', cell: (member) => member.role },
              { title: 'Actions', kind: 'actions', cell: remove },
            ]}
          />
        )}
      </Loaded>
    </Panel>
  );
}

function Tokens() {
  const { call, command } = useProject();
  const [name, role, days] = [useSignal(''), useSignal('deployer'), useSignal('90')];
  async function create(idempotencyKey: string) {
    const members = {
      name: name.value.trim() || undefined,
      role: role.value as MembersOf<'token.create'>['role'],
      lifetimeSeconds: Number(days.value) * 86_400,
    };
    return new OneTimeValue('token', (await call('token.create', members, idempotencyKey)).token ?? '');
  }
  const add = (
    <DialogButton
      label="New token"
      title="New token"
      submit="Create"
      command={command(`token create --role ${role} --expires ${days}d`)}
      work={create}
    >
      <Field label="Name" value={name} placeholder="ci" />
      <Field label="Role" value={role} choices={[CALLER, VIEWER, ['deployer', 'Deployer: pushes, and changes agents'], ADMIN]} />
      <Field label="Valid for" value={days} choices={['7', '30', '90', '365'].map((count) => [count, `${count} days`])} />
    </DialogButton>
  );
  const revoke = ({ id = 0 }) => (
    <DialogButton
      dangerous
      label="Revoke"
      title="Revoke this token"
      command={command(`token revoke ${id}`)}
      work={() => call('token.revoke', { id })}
    >
      <p>It stops working at once.</p>
    </DialogButton>
  );
  return (
    <Panel title="Tokens" about="For CI, for assistants that use mandala mcp, and for programs that call agents for members." actions={add}>
      <Loaded query={useOperation('token.list', {}, 15_000)} rows={1}>
        {(tokens) =>
          tokens.length ? (
            <Table
              rows={tokens}
              id={({ id }) => id}
              columns={[
                { title: 'Name', cell: ({ name, id }) => printable(name || `token ${id}`) },
                { title: 'Role', cell: (token) => token.role },
                { title: 'Created by', cell: ({ createdBy }) => shortKey(createdBy) },
                { title: 'Expires', cell: ({ expiresAt }) => day(expiresAt) },
                {
                  title: 'Actions',
                  kind: 'actions',
                  cell: (token) => (token.state === 'active' ? revoke(token) : <span class="muted">{token.state}</span>),
                },
              ]}
            />
          ) : (
            <Empty icon="key" command={command('token create --role deployer --expires 90d')}>
              There is no token yet.
            </Empty>
          )
        }
      </Loaded>
    </Panel>
  );
}

function AuditLog() {
  const outcome = (status?: number) =>
    status == null ? (
      <Status tone="off" word="Unknown" />
    ) : status < 400 ? (
      <Status tone="ok" word="Done" />
    ) : (
      <Status tone="bad" word={`Refused (${status})`} />
    );
  return (
    <Panel title="Audit log" about="The last 50 changes through the API.">
      <Loaded query={useOperation('project.changes', {}, 15_000)}>
        {(changes) => (
          <Table
            rows={changes}
            id={({ id }) => id}
            columns={[
              { title: 'When', cell: ({ at }) => dateTime(at) },
              { title: 'Who', cell: ({ by }) => shortKey(by) },
              {
                title: 'What',
                cell: ({ action = '' }) => <code>{action.replace(/^POST .*\/operations\//, '').replace('/v2/projects/:id/', '')}</code>,
              },
              { title: 'Outcome', cell: ({ status }) => outcome(status) },
            ]}
          />
        )}
      </Loaded>
    </Panel>
  );
}

export function AccessPage() {
  const forbidden = useProject().needs('admin');
  return (
    <>
      <Members />
      {forbidden ? <Panel title="Tokens and audit log" about={`Seeing them ${forbidden}.`} /> : [<Tokens />, <AuditLog />]}
      <p class="muted">
        Your passkeys and signed-in browsers are under <a href="/account">Account</a>.
      </p>
    </>
  );
}
