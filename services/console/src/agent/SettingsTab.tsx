import { useSignal } from '@preact/signals';
import { useLocation } from 'preact-iso';
import type { Agent } from '../api/schema';
import { cores, plural, shellWord, size } from '../format';
import { AddedEstimate } from '../offer/Estimate';
import { useProject } from '../project/context';
import { DialogButton } from '../ui/Dialog';
import { Field, numberIn } from '../ui/Form';
import { Panel, PanelGroup } from '../ui/Panel';
import { AccessPanel } from './AccessPanel';
import { Domains } from './Domains';
import { EgressPanel } from './EgressPanel';
import { ExportPanel } from './ExportPanel';
import { Findings } from './Findings';
import { ModelsPanel } from './ModelsPanel';
import { downtime } from './ReleasesTab';
import { SchedulePanel } from './SchedulePanel';
import { SettingsButton } from './SettingsButton';
import { SourcePanel } from './SourcePanel';

function Size({ agent }: { agent: Agent }) {
  const { call, command, needs } = useProject();
  const { name } = agent.metadata;
  const { replicas, min = 1, max = 1 } = agent.spec.scaling ?? {};
  const { cpu = '100m', memory: reserved = '128Mi', memoryLimit } = agent.spec.resources ?? {};
  const [least, most] = [useSignal(String(replicas ?? min)), useSignal(String(replicas ?? max))];
  const instances = replicas !== undefined || min === max ? plural(replicas ?? min, 'instance') : `${min} to ${max} instances, by load`;
  return (
    <Panel
      title="Size"
      about={`${instances}. Each reserves ${cores(cpu)} and ${size(reserved)} of memory.`}
      actions={
        <>
          <SettingsButton
            agent={name}
            label="Change CPU and memory"
            warning={<Findings agent={agent} kind="DataOutsideVolume" />}
            settings={[
              {
                path: 'resources.cpu',
                label: 'CPU of each instance',
                hint: 'Cores to reserve, such as 2, or 250m for 0.25 cores.',
                value: cpu,
                required: true,
              },
              {
                path: 'resources.memory',
                label: 'Memory of each instance',
                hint: 'What it reserves, such as 512Mi or 2Gi.',
                value: reserved,
                required: true,
              },
              {
                path: 'resources.memoryLimit',
                label: 'Memory limit',
                hint: 'An instance that uses more is restarted. Empty: 512Mi, or what it reserves if that is more.',
                value: memoryLimit,
              },
            ]}
          >
            {downtime(agent)}
          </SettingsButton>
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
            <p>Instances are added and removed by CPU load. There is no downtime.</p>
            <AddedEstimate
              agent={name}
              values={{ 'scaling.min': least.value.trim(), 'scaling.max': most.value.trim() }}
              unset={['scaling.replicas']}
            />
          </DialogButton>
        </>
      }
    />
  );
}

function Sleep({ agent }: { agent: Agent }) {
  const { metadata, spec } = agent;
  const seconds = spec.scaling?.sleep?.afterIdleSeconds;
  const about =
    seconds === undefined
      ? 'It keeps running when nobody asks.'
      : spec.scaling?.replicas === undefined
        ? `It sleeps after ${plural(seconds, 'second')} without a request.`
        : 'It does not sleep while it has a fixed number of instances.';
  return (
    <Panel
      title="Sleep"
      about={about}
      actions={
        <SettingsButton
          agent={metadata.name}
          label="Change sleep"
          warning={<Findings agent={agent} kind="DataOutsideVolume" />}
          settings={[
            {
              path: 'scaling.sleep.afterIdleSeconds',
              section: 'scaling.sleep',
              label: 'Idle seconds',
              hint: 'Such as 900. Empty: it never sleeps.',
              value: seconds,
            },
          ]}
        >
          A sleeping agent has no instances, and the next request waits for its start. Volumes and databases are still billed. Sleep ends a
          fixed number of instances.
        </SettingsButton>
      }
    />
  );
}

const keepsRunning = ({ spec }: Agent) => !spec.schedule && !spec.runOnce;

function Startup({ agent }: { agent: Agent }) {
  const check = agent.spec.healthCheck;
  const path = {
    path: 'healthCheck.path',
    section: 'healthCheck',
    label: 'Health check path',
    hint: 'It must answer with 200 to 399. Empty: only the port is checked, within the usual time.',
    value: check?.path,
  };
  const seconds = {
    path: 'healthCheck.startupSeconds',
    label: 'Seconds to start',
    hint: "At most 3600. It needs a health check. Empty: the provider's usual time.",
    value: check?.startupSeconds,
  };
  const ports = {
    path: 'ports',
    label: 'Ports',
    hint: 'Where the program listens, such as 3000 or 3000,9090. Requests go to the first, and are public by default. Empty: it is a bot or a worker, and has no address.',
    value: agent.spec.ports?.join(','),
    empty: '[]',
  };
  const [port] = agent.spec.ports ?? [];
  return (
    <Panel
      title="Startup"
      about={`${port ? `Requests go to port ${port}.` : 'It has no port.'} A new instance has ${check?.startupSeconds ? plural(check.startupSeconds, 'second') : "the provider's usual time"} to become healthy.`}
      actions={
        <SettingsButton
          agent={agent.metadata.name}
          label="Change startup"
          warning={<Findings agent={agent} kind="DataOutsideVolume" />}
          settings={[...(keepsRunning(agent) ? [ports] : []), ...(port && !check?.command ? [path] : []), seconds]}
        >
          {downtime(agent)}
        </SettingsButton>
      }
    />
  );
}

export function SettingsTab({ agent }: { agent: Agent }) {
  const { call, command, needs, path } = useProject();
  const { route } = useLocation();
  const { name } = agent.metadata;
  const answers = Boolean(agent.spec.ports?.length) && !agent.spec.schedule;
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
      {verb === 'resume' ? <AddedEstimate agent={name} resume /> : <Findings agent={agent} kind="DataOutsideVolume" />}
    </DialogButton>
  );
  async function remove() {
    await call('agent.delete', { agent: name });
    route(path);
  }
  return (
    <div class="columns">
      <div class="stack">
        <PanelGroup title="Program">
          <SourcePanel agent={agent} />
          <ModelsPanel agent={agent} />
        </PanelGroup>
        <PanelGroup title="Network">
          {Boolean(agent.spec.ports?.length) && <AccessPanel agent={agent} />}
          <Domains agent={agent} />
          <EgressPanel agent={agent} />
        </PanelGroup>
      </div>
      <div class="stack">
        <PanelGroup title="Instances">
          <Size agent={agent} />
          <SchedulePanel agent={agent} />
          {answers && <Sleep agent={agent} />}
          {(keepsRunning(agent) || agent.spec.healthCheck?.command) && <Startup agent={agent} />}
        </PanelGroup>
        <PanelGroup title="Lifecycle">
          <Panel
            title="Run"
            about="A suspended agent keeps its data, and costs only its storage."
            actions={
              stopped
                ? button('Resume', 'resume', 'The release that ran before starts again.')
                : [
                    agent.spec.runOnce
                      ? button('Run again', 'restart', 'Its program runs to its end once more, and nothing is built.')
                      : button('Restart', 'restart', `Its instances are replaced, and nothing is built. ${downtime(agent)}`),
                    button('Suspend', 'suspend', 'It stops answering until you resume it. Its data stays.'),
                  ]
            }
          />
          <ExportPanel agent={agent} />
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
                <p>Its instances, address, variables and releases are removed.</p>
                <p>If it is the main agent of an application, the agents of the other services are deleted with it.</p>
              </DialogButton>
            }
          />
        </PanelGroup>
      </div>
    </div>
  );
}
