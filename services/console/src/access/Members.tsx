import { useSignal } from '@preact/signals';
import { useLocation } from 'preact-iso';
import type { Members as MembersOf } from '../api/client';
import { shellWord, shortKey } from '../format';
import { useOperation, useProject } from '../project/context';
import { session } from '../session/session';
import { CopyButton } from '../ui/Copy';
import { DialogButton } from '../ui/Dialog';
import { Field } from '../ui/Form';
import { Loaded, Panel } from '../ui/Panel';
import { Table } from '../ui/Table';
import { EndsWithMember } from './Dependents';
import { actorName } from './maker';
import { ADMIN, OWNER, VIEWER } from './roles';

type Member = MembersOf<'member.put'>['member'];

/** The lowest first. */
const ROLES = [VIEWER, ADMIN, OWNER];

function AddMember({ members }: { members: Member[] }) {
  const { call, word, needs } = useProject();
  const [key, role] = [useSignal(''), useSignal('admin')];
  const member = { identityKey: key.value.trim().toLowerCase(), role: role.value as Member['role'] };
  const demotes = member.role === 'viewer' && members.some((one) => one.identityKey === member.identityKey && one.role !== 'viewer');
  return (
    <DialogButton
      label="Add member"
      title="Add a member"
      submit="Save"
      forbidden={needs('admin')}
      command={`mandala project admin add ${word} ${shellWord(member.identityKey || 'KEY')} --role ${role}`}
      work={() => call('member.put', { member })}
    >
      <Field label="Identity key" value={key} required hint="They find it under Account, or with mandala whoami." />
      <Field label="Role" value={role} choices={ROLES} hint="It holds at once. The project is among theirs once they accept." />
      {demotes && <EndsWithMember identityKey={member.identityKey} />}
    </DialogButton>
  );
}

function ChangeRole({ member: { identityKey = '', role: before = 'admin' } }: { member: Member }) {
  const { call, word, state } = useProject();
  const role = useSignal<string>(before);
  const isBlocked = state === 'BLOCKED';
  return (
    <DialogButton
      label="Change role"
      title={`Change the role of ${shortKey(identityKey)}`}
      submit="Save"
      command={`mandala project admin add ${word} ${identityKey} --role ${role}`}
      work={() => call('member.put', { member: { identityKey, role: role.value as Member['role'] } })}
    >
      <Field
        label="Role"
        value={role}
        choices={isBlocked ? ROLES.slice(0, ROLES.findIndex(([name]) => name === before) + 1) : ROLES}
        hint={isBlocked ? 'While the project is blocked, a role can only be lowered.' : undefined}
      />
      {role.value === 'viewer' && before !== 'viewer' && <EndsWithMember identityKey={identityKey} />}
    </DialogButton>
  );
}

export function LeaveProject() {
  const { call, word, needsRole } = useProject();
  const { route } = useLocation();
  async function leave() {
    await call('member.leave', {});
    route('/');
  }
  return (
    <DialogButton dangerous label="Leave project" title="Leave this project" command={`mandala project leave ${word}`} work={leave}>
      <p>You lose your access at once, and only an owner or admin can invite you again. The last owner cannot leave.</p>
      {!needsRole('admin') && <EndsWithMember identityKey={session.value?.identityKey ?? ''} />}
    </DialogButton>
  );
}

function MemberActions({ member }: { member: Member }) {
  const { call, word, needsRole } = useProject();
  const { identityKey = '', role } = member;
  const forbidden = needsRole(role === 'owner' ? 'owner' : 'admin');
  return (
    <div class="actions">
      {!forbidden && <ChangeRole key={role} member={member} />}
      {identityKey === session.value?.identityKey ? (
        <LeaveProject />
      ) : (
        <DialogButton
          dangerous
          label="Remove"
          title={`Remove ${shortKey(identityKey)}`}
          forbidden={forbidden}
          command={`mandala project admin remove ${word} ${identityKey}`}
          work={() => call('member.remove', { identityKey })}
        >
          <p>This key loses its access at once, also at agents for members and in open terminals.</p>
          <EndsWithMember identityKey={identityKey} />
        </DialogButton>
      )}
    </div>
  );
}

export function Members() {
  const query = useOperation('member.list', {}, 15_000);
  const me = session.value?.identityKey;
  return (
    <Panel title="Members" actions={<AddMember members={query.data ?? []} />}>
      <Loaded query={query} rows={1}>
        {(members) => (
          <Table
            rows={members}
            id={({ identityKey }) => identityKey}
            columns={[
              {
                title: 'Key',
                cell: ({ identityKey = '', invitedBy }) => [
                  <code>{shortKey(identityKey)}</code>,
                  <CopyButton text={identityKey} what="key" />,
                  identityKey === me && (invitedBy ? 'you, ' : 'you'),
                  invitedBy && <span class="muted">invited by {actorName(invitedBy, me)}</span>,
                ],
              },
              { title: 'Role', cell: (member) => member.role },
              { title: 'Actions', kind: 'actions', cell: (member) => <MemberActions member={member} /> },
            ]}
          />
        )}
      </Loaded>
    </Panel>
  );
}
