import { useLocation } from 'preact-iso';
import { withoutCommands } from '../advice';
import { now } from '../api/query';
import type { Agent } from '../api/schema';
import { ApplicationPicture } from '../application/ApplicationPicture';
import { isPreview, mainOf } from '../application/graph';
import { Deployed } from '../deploy/Deployed';
import { DeployPage } from '../deploy/DeployPage';
import { duration, printable, shortAddress, webAddress } from '../format';
import { useOperation, useProject } from '../project/context';
import { NotFound, useTitle } from '../shell/page';
import { TerminalTab } from '../terminal/TerminalTab';
import { CopyButton } from '../ui/Copy';
import { Button } from '../ui/Form';
import { Icon } from '../ui/Icon';
import { Loaded } from '../ui/Panel';
import { Notice, Status } from '../ui/Status';
import { Tabs } from '../ui/Tabs';
import { addressToOpen } from './access';
import { DataTab } from './DataTab';
import { health } from './health';
import { LogsTab } from './LogsTab';
import { OverviewTab } from './OverviewTab';
import { BUILD_STEPS, buildStep, headline } from './progress';
import { withReleaseNames } from './releases';
import { ReleasesTab } from './ReleasesTab';
import { RolledBack } from './RolledBack';
import { SettingsTab } from './SettingsTab';
import { Trouble } from './Trouble';
import { VariablesTab } from './VariablesTab';

const TABS = [
  ['Overview', '', OverviewTab],
  ['Logs', 'logs', LogsTab],
  ['Releases', 'releases', ReleasesTab],
  ['Variables', 'variables', VariablesTab],
  ['Data', 'data', DataTab],
  ['Terminal', 'terminal', TerminalTab],
  ['Settings', 'settings', SettingsTab],
] as const;

function Progress({ agent }: { agent: Agent }) {
  const { tone, reason, message } = health(agent);
  if (tone !== 'busy' || reason === 'Deleting') return null;
  const text = printable(withoutCommands(withReleaseNames(agent, message))).replace(' pods ready', ' instances ready');
  const step = buildStep(agent);
  if (step === undefined) {
    return (
      <div class="progress">
        <Notice tone="busy">{reason === 'Applying' ? 'Applying the change…' : text}</Notice>
      </div>
    );
  }
  const since = [agent.metadata.creationTimestamp, agent.status?.build?.startedAt, agent.status?.releases?.[0]?.createdAt][step];
  const seconds = since && step > 0 ? (now.value - Date.parse(since)) / 1000 : undefined;
  return (
    <div class="notice busy progress">
      <ol class="steps">
        {BUILD_STEPS.map((title, index) => (
          <li aria-current={index === step ? 'step' : undefined}>
            {index > step ? <span class="muted">{title}</span> : <Status tone={index < step ? 'ok' : 'busy'} word={title} />}
          </li>
        ))}
      </ol>
      <span class="muted">{seconds !== undefined && seconds < 3600 && duration(seconds)}</span>
      <div class="notice-text muted" role="status">
        {text}
      </div>
    </div>
  );
}

/** A service gets its versions with its application, and a preview from its pull request. */
function NewVersionButton({ agent }: { agent: Agent }) {
  const { needs, path } = useProject();
  const { route } = useLocation();
  if (isPreview(agent)) return null;
  return (
    <Button kind="primary" forbidden={needs('deployer')} onClick={() => route(`${path}/agents/${mainOf(agent)}/deploy`)}>
      Deploy new version
    </Button>
  );
}

export function AgentPages({ name, path: [tab = '', ...rest] }: { name: string; path: string[] }) {
  const project = useProject();
  const query = useOperation('agent.get', { agent: name }, 2000);
  const diagnosis = useOperation('agent.problems', { agent: name }, 2000);
  const problems = diagnosis.data ?? (diagnosis.error && []);
  const path = `${project.path}/agents/${name}`;
  const [title, , Tab] = TABS.find(([, below]) => below === tab) ?? ['Not found', '', NotFound];
  const url = webAddress(query.data?.status?.frontendUrl ?? query.data?.status?.url);
  const deploying = tab === 'deploy';
  useTitle(`${deploying ? 'Deploy' : title} · ${name}`);
  return (
    <>
      <div class="heading">
        <div class="inline">
          <h1>
            <a class="parent" href={project.path}>
              {printable(project.name)}
            </a>{' '}
            {name}
          </h1>
          {query.data && <Status {...(query.error ? { tone: 'off', word: 'Unknown' } : headline(query.data, problems))} />}
        </div>
        <div class="actions agent-actions">
          {url && (
            <div class="agent-address">
              <a class="button address" href={query.data && addressToOpen(query.data)} target="_blank" rel="noreferrer">
                <span class="one-line">{shortAddress(url)}</span>
                <Icon name="open" />
              </a>
              <CopyButton text={url} what="address" />
            </div>
          )}
          {query.data && !deploying && <NewVersionButton agent={query.data} />}
        </div>
      </div>
      <Tabs label="Agent" base={path} tabs={TABS.map(([title, below]) => [title, below])} />
      <Loaded query={query} rows={4}>
        {(agent) =>
          deploying ? (
            <DeployPage agent={agent} path={rest} />
          ) : (
            <>
              <Progress agent={agent} />
              <Trouble agent={agent} problems={problems} />
              <RolledBack agent={agent} path={path} />
              <Deployed agent={agent} />
              {!tab && agent.status?.release && <ApplicationPicture agent={agent} />}
              <Tab agent={agent} />
            </>
          )
        }
      </Loaded>
    </>
  );
}
