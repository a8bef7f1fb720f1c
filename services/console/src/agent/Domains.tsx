import { useSignal } from '@preact/signals';
import type { Result } from '../api/client';
import type { Agent } from '../api/schema';
import { printable, shellWord } from '../format';
import { useOperation, useProject } from '../project/context';
import { Copyable } from '../ui/Copy';
import { DialogButton } from '../ui/Dialog';
import { Field } from '../ui/Form';
import { Loaded, Panel } from '../ui/Panel';
import { Status } from '../ui/Status';

type ListedDomain = Result<'domain.list'>[number];

function Certificate({ valid, expiresAt, message }: NonNullable<ListedDomain['certificate']>) {
  const state = valid ? `is valid${expiresAt ? ` until ${expiresAt.slice(0, 10)}` : ''}` : expiresAt ? 'has expired' : 'is not issued yet';
  return (
    <p class="muted">
      Its certificate {state}. {printable(message ?? '')}
    </p>
  );
}

function SharingButton({ host, account, sharedWith }: { host: string } & NonNullable<ListedDomain['sharing']>) {
  const { call, command, needs } = useProject();
  const typed = useSignal('');
  const other = typed.value.trim();
  if (sharedWith)
    return (
      <DialogButton
        key="unshare"
        label="Stop sharing"
        title={`Stop sharing ${host}`}
        forbidden={needs('admin')}
        command={command(`domains unshare ${host}`)}
        work={() => call('domain.unshare', { host })}
      >
        <p>This provider stops answering the other's challenges. A certificate that the other has stays valid until it expires.</p>
      </DialogButton>
    );
  if (!account) return null;
  return (
    <DialogButton
      key="share"
      label="Share"
      title={`Share ${host} with another provider`}
      forbidden={needs('admin')}
      command={command(`domains share ${host} --with ${shellWord(other || 'ACCOUNT')}`)}
      work={() => call('domain.share', { host, account: other })}
    >
      <p>Both providers then get certificates for it, so that a standby can take over. Add and share it there too, with this account:</p>
      <Copyable text={account} what="account" />
      <Field
        label="The other provider's account"
        value={typed}
        required
        hint="It begins with acme:. Whoever holds it can get certificates for your domain."
      />
    </DialogButton>
  );
}

function Domain({ domain, target }: { domain: ListedDomain; target?: string }) {
  const { host = '', state, message = '', record, certificate, sharing } = domain;
  const { call, command, needs } = useProject();
  return (
    <div class="stack divided">
      <div class="heading">
        <div class="inline">
          <strong>{host}</strong>
          <Status tone={state === 'Verified' ? 'ok' : state === 'Failed' ? 'bad' : 'off'} word={state ?? 'Pending'} />
        </div>
        <div class="inline">
          {sharing && <SharingButton host={host} {...sharing} />}
          <DialogButton
            dangerous
            label="Remove"
            title={`Remove ${host}`}
            forbidden={needs('deployer')}
            command={command(`domains remove ${host}`)}
            work={() => call('domain.remove', { host })}
          >
            <p>The agent stops answering at this name.</p>
          </DialogButton>
        </div>
      </div>
      {message && <p class="muted">{printable(message)}</p>}
      {state === 'Verified' && certificate && <Certificate {...certificate} />}
      {sharing?.message && (sharing.account ?? sharing.sharedWith) && <p class="muted">{printable(sharing.message)}</p>}
      {sharing?.sharedWith && (
        <dl class="facts records">
          <dt>Shared with</dt>
          <dd class="hosts">{sharing.sharedWith}</dd>
          {sharing.account && [
            <dt>This provider</dt>,
            <dd>
              <Copyable text={sharing.account} what="account" />
            </dd>,
          ]}
        </dl>
      )}
      {state !== 'Verified' && record && (
        <dl class="facts records">
          <dt>TXT name</dt>
          <dd>
            <Copyable text={record.name ?? ''} what="record name" />
          </dd>
          <dt>TXT value</dt>
          <dd>
            <Copyable text={record.value ?? ''} what="record value" />
          </dd>
          {target && [
            <dt>CNAME</dt>,
            <dd>
              <Copyable text={target} what="CNAME target" />
            </dd>,
          ]}
        </dl>
      )}
    </div>
  );
}

export function Domains({ agent: { metadata, status } }: { agent: Agent }) {
  const { call, command, needs } = useProject();
  const agent = metadata.name;
  const typed = useSignal('');
  const host = typed.value.trim().replace(/^https?:\/\/|\/.*$/g, '');
  const add = (
    <DialogButton
      label="Add domain"
      title="Add a domain"
      submit="Add"
      forbidden={needs('deployer')}
      command={command(`domains add ${shellWord(host || 'HOST')} --agent ${agent}`)}
      work={() => call('domain.add', { host, agent })}
    >
      <Field label="Host name" value={typed} required placeholder="app.example.com" hint="You then get the DNS records to create." />
    </DialogButton>
  );
  return (
    <Panel title="Domains" actions={add}>
      <Loaded query={useOperation('domain.list', {})} rows={0}>
        {(domains) =>
          domains
            .filter((domain) => domain.agent === agent)
            .map((domain) => <Domain key={domain.host} domain={domain} target={status?.url && new URL(status.url).hostname} />)
        }
      </Loaded>
    </Panel>
  );
}
