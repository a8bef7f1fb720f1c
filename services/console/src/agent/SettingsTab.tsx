import { useSignal } from '@preact/signals';
import { useLocation } from 'preact-iso';
import type { Agent } from '../api/schema';
import { plural, shellWord } from '../format';
import { useProject } from '../project/context';
import { DialogButton } from '../ui/Dialog';
import { Field, numberIn } from '../ui/Form';
import { Panel } from '../ui/Panel';
import { AccessPanel } from './AccessPanel';
import { Domains } from './Domains';
import { downtime } from './ReleasesTab';

function Size({ agent }: { agent: Agent }) {
  const { call, command, needs } = useProject();
  const { name } = agent.metadata;
  const { replicas, min = 1, max = 1 } = agent.spec.scaling ?? {};
  const { cpu = '100m', memory: reserved = '128Mi' } = agent.spec.resources ?? {};
  const [least, most, memory] = [useSignal(String(replicas ?? min)), useSignal(String(replicas ?? max)), useSignal(reserved)];
  const pods = replicas !== undefined || min === max ? plural(replicas ?? min, 'pod') : `${min} to ${max} pods, by load`;
  return (
    <Panel
      title="Size"
      about={`${pods}. Each reserves ${cpu} of CPU and ${reserved} of memory.`}
      actions={
        <>
          <DialogButton
            label="Change memory"
            title="Change memory"
            submit="Apply"
            forbidden={needs('deployer')}
            command={command(`agent resize ${name} --memory ${shellWord(memory.value)}`)}
            work={() => call('agent.resize', { agent: name, memory: memory.value.trim() })}
          >
            <Field label="Memory of each pod" value={memory} required hint="Such as 512Mi or 2Gi." />
            <p>{downtime(agent)}</p>
          </DialogButton>
          <DialogButton
            label="Scale"
            title={`Scale ${name}`}
            submit="Apply"
            forbidden={needs('deployer')}
            command={command(`agent scale ${name} --min ${shellWord(least.value)} --max ${shellWord(most.value)}`)}
            work={() =>
              call('agent.scale', { agent: name, min: numberIn(least, 'The least number'), max: numberIn(most, 'The greatest number') })
            }
          >
            <div class="fields">
              <Field label="At least" kind="number" value={least} required />
              <Field label="At most" kind="number" value={most} required />
            </div>
            <p>Pods are added and removed by CPU load. There is no downtime.</p>
          </DialogButton>
        </>
      }
    />
  );
}

export function SettingsTab({ agent }: { agent: Agent }) {
  const { call, command, needs, path } = useProject();
  const { route } = useLocation();
  const { name } = agent.metadata;
  const stopped = agent.spec.suspend || agent.spec.scaling?.replicas === 0;
  const button = (label: string, verb: 'restart' | 'suspend' | 'resume', effect: string) => (
    <DialogButton
      key={verb}
      label={label}
      title={`${label} ${name}`}
      forbidden={needs('deployer')}
      command={command(`agent ${verb} ${name}`)}
      work={() => call(`agent.${verb}`, { agent: name })}
    >
      <p>{effect}</p>
    </DialogButton>
  );
  async function remove() {
    await call('agent.delete', { agent: name });
    route(path);
  }
  return (
    <>
      {Boolean(agent.spec.ports?.length) && <AccessPanel agent={agent} />}
      <Domains agent={agent} />
      <Size agent={agent} />
      <Panel
        title="Run"
        about="A suspended agent keeps its data, and costs only its storage."
        actions={
          stopped
            ? button('Resume', 'resume', 'The release that ran before starts again.')
            : [
                button('Restart', 'restart', `Its pods are replaced, and nothing is built. ${downtime(agent)}`),
                button('Suspend', 'suspend', 'It stops answering until you resume it. Its data stays.'),
              ]
        }
      />
      <Panel
        title="Delete"
        about="Its volumes are kept for a while, under the project's settings."
        actions={
          <DialogButton
            dangerous
            label="Delete agent"
            title={`Delete ${name}`}
            typedName={name}
            forbidden={needs('admin')}
            command={command(`agent delete ${name}`)}
            work={remove}
          >
            <p>Its pods, address, variables and releases are removed.</p>
          </DialogButton>
        }
      />
    </>
  );
}
