import { useLocation } from 'preact-iso';
import { withoutCommands } from '../advice';
import { useAction } from '../api/action';
import type { Members, OperationName } from '../api/client';
import type { Agent } from '../api/schema';
import { printable } from '../format';
import { Contact } from '../offer/Contact';
import { AddedEstimate } from '../offer/Estimate';
import { useProject } from '../project/context';
import { DialogButton } from '../ui/Dialog';
import { Button } from '../ui/Form';
import { Advice, Notice, type Tone } from '../ui/Status';
import { cause, health, lastGoodRelease } from './health';
import { explanation, isAboutData, type Problem, stillServing, valuesOf } from './problems';
import { withReleaseNames } from './releases';
import { RollbackButton } from './ReleasesTab';
import { outlastsDeploys } from './settings';

/** A remedy that only reads opens the page that shows the same. */
function pageOf(kind: string, agent: string): string | undefined {
  return {
    ShowLogs: `agents/${agent}/logs`,
    ShowBuildLog: `agents/${agent}/logs`,
    ShowSettings: `agents/${agent}/settings`,
    ShowDomains: `agents/${agent}/settings`,
    ShowVariables: `agents/${agent}/variables`,
    ShowDatabases: `agents/${agent}/data`,
    ShowData: `agents/${agent}/data`,
    ShowBalance: 'billing',
  }[kind];
}

const EFFECTS: Record<string, string> = {
  RaiseMemory: 'It restarts with the new limit, and you pay for what it uses.',
  RaiseTimeout: 'A higher limit applies from the next run.',
};

function ProblemNotice({ agent, problem, tone }: { agent: Agent; problem: Problem; tone: Tone }) {
  const { call, needs, path } = useProject();
  const { name } = agent.metadata;
  const onData = problem.remedy?.kind === 'ShowSettings' && isAboutData(agent, problem) && { kind: 'ShowData', label: 'Show data' };
  const { kind = '', label = '', operation, arguments: members } = { ...problem.remedy, ...onData };
  const apply = () => call(operation as OperationName, members as Members<OperationName>);
  const action = useAction(apply);
  const page = pageOf(kind, name);
  const isAtPage = useLocation().path === `${path}/${page}`;
  const newest = agent.status?.releases?.[0]?.id;
  const good = tone === 'bad' && kind !== 'EndRollback' && lastGoodRelease(agent);
  const serving = tone !== 'warn' && stillServing(health(agent).message, problem);

  function remedy() {
    if (!operation || isAtPage) return null;
    if (page) {
      return (
        <a class="button" href={`${path}/${page}`}>
          {label}
        </a>
      );
    }
    if (kind === 'EndRollback' && newest) return <RollbackButton agent={agent} release={newest} label={label} />;
    if (kind === 'RaiseVolume') {
      return (
        <DialogButton label={label} title={label} submit="Apply" forbidden={needs('deployer')} work={apply}>
          <p>A volume is billed by its size, and cannot shrink. {outlastsDeploys(agent)}</p>
          <AddedEstimate agent={name} values={valuesOf(problem.remedy)} />
        </DialogButton>
      );
    }
    return (
      <Button busy={action.busy} forbidden={needs('deployer')} onClick={action.run}>
        {label}
      </Button>
    );
  }

  const actions = ((operation && !isAtPage) || good) && (
    <div class="actions">
      {remedy()}
      {good && <RollbackButton agent={agent} release={good} />}
    </div>
  );
  return (
    <Notice tone={tone} action={actions}>
      <strong>{cause(problem.reason ?? '', tone)}.</strong>
      <div>{withReleaseNames(agent, explanation(problem))}</div>
      {EFFECTS[kind] && (
        <div class="muted">
          {EFFECTS[kind]} {outlastsDeploys(agent)}
        </div>
      )}
      {problem.log && <pre>{withReleaseNames(agent, printable(problem.log))}</pre>}
      {serving && <div>{withReleaseNames(agent, serving)}</div>}
      {!operation && label && <p class="muted">{label}.</p>}
      {!operation && <Contact />}
      {action.error && (
        <div role="alert">
          <strong>That did not work.</strong> <Advice message={action.error.message} />
        </div>
      )}
    </Notice>
  );
}

/** Each problem with its cause and its remedy. Only the one that keeps the agent from being ready is red. */
export function Trouble({ agent, problems }: { agent: Agent; problems?: Problem[] }) {
  const { tone, reason, message } = health(agent);
  if (tone === 'busy') return null;
  const main = problems?.findLast((problem) => problem.reason === reason);
  return (
    <>
      {reason === 'Suspended' && <Suspended agent={agent} message={message} />}
      {/* The problems may have failed to load, or the operator is newer than the bridge, which then does not know the reason. */}
      {tone === 'bad' && problems && !main && (
        <Notice tone="bad">{printable(withReleaseNames(agent, withoutCommands(message))) || cause(reason)}</Notice>
      )}
      {problems?.map((problem) => (
        <ProblemNotice
          key={`${problem.reason} ${problem.remedy?.label}`}
          agent={agent}
          problem={problem}
          tone={problem === main && (tone === 'bad' || tone === 'off') ? tone : 'warn'}
        />
      ))}
    </>
  );
}

/** A suspension is no problem, because a member has asked for it. */
function Suspended({ agent, message }: { agent: Agent; message: string }) {
  const { path } = useProject();
  const { metadata, spec } = agent;
  if (!spec.suspend && spec.scaling?.replicas !== 0) return <Notice tone="off">{printable(withoutCommands(message))}</Notice>;
  const settings = (
    <a class="button" href={`${path}/agents/${metadata.name}/settings`}>
      Show settings
    </a>
  );
  return (
    <Notice tone="off" action={settings}>
      <strong>Suspended.</strong> Its data is kept, and you can resume it in its settings.
    </Notice>
  );
}
