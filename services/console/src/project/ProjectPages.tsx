import { withoutCommands } from '../advice';
import { AccessPage } from '../access/AccessPage';
import { AgentPages } from '../agent/AgentPages';
import { request } from '../api/client';
import { useQuery } from '../api/query';
import type { Schema } from '../api/schema';
import { BillingPage } from '../billing/BillingPage';
import { TopUpButton } from '../billing/TopUp';
import { DeployPage } from '../deploy/DeployPage';
import { cause } from '../agent/health';
import { duration, printable, satoshis } from '../format';
import { JobsPage } from '../models/JobsPage';
import { ModelsPage } from '../models/ModelsPage';
import { Contact } from '../offer/Contact';
import { NotFound, useTitle } from '../shell/page';
import { Loaded } from '../ui/Panel';
import { Notice } from '../ui/Status';
import { Tabs } from '../ui/Tabs';
import { AgentsPage } from './AgentsPage';
import { lacksFunds, ProjectContext, useOperation, useProject } from './context';
import { InvitationNotice } from './Invitations';
import { NoticesPage } from './NoticesPage';
import { SettingsPage } from './SettingsPage';

const TABS = [
  ['Agents', ''],
  ['Notices', 'notices'],
  ['Models', 'models'],
  ['Jobs', 'jobs'],
  ['Billing', 'billing'],
  ['Access', 'access'],
  ['Settings', 'settings'],
] as const;

const QUIET_REASONS = ['Ready', 'Funded', 'NotMetered', 'Preparing', 'Pending', 'Unblocked'];

const WARNING_SECONDS = 7 * 86_400;
const YEAR_SECONDS = 365 * 86_400;

function secondsLeft({ satoshis = 0, satoshisPerHour }: Schema<'Balance'> = {}): number | undefined {
  return satoshisPerHour && satoshis > 0 ? (3600 * satoshis) / satoshisPerHour : undefined;
}

/** What the project's conditions warn of, in the operator's words. */
function Trouble() {
  const project = useProject();
  const resource = useOperation('project.get', {}).data;
  const conditions =
    resource?.status?.conditions?.filter(({ type, reason = '' }) => type !== 'UserNamespaces' && !QUIET_REASONS.includes(reason)) ?? [];
  const first = conditions.find(({ reason }) => reason?.includes('Blocked')) ?? conditions[0];
  if (!first?.reason || (!project.agents && lacksFunds(project) && !first.reason.includes('Blocked'))) return null;
  const message = printable(withoutCommands(first.message ?? cause(first.reason))).replace(`Project ${project.id} `, 'This project ');
  if (first.reason === 'BalanceLow') {
    const seconds = secondsLeft(project.balance) ?? Infinity;
    const left = seconds < WARNING_SECONDS ? `Hosting is paid for at most ${duration(seconds)}. ` : '';
    return <Notice tone="off">{left + message}</Notice>;
  }
  return (
    <Notice tone="bad">
      {message}
      {first.reason.includes('Blocked') && <Contact />}
    </Notice>
  );
}

function Balance() {
  const { balance } = useProject();
  if (balance?.satoshis == null) return null;
  const seconds = secondsLeft(balance);
  const lasts = seconds && (seconds > YEAR_SECONDS ? 'over a year' : duration(seconds));
  return (
    <div class="inline">
      <span>
        <strong>{satoshis(balance.satoshis)}</strong>
        {lasts ? <span class="muted">, hosting for {lasts}</span> : null}
      </span>
      <TopUpButton />
    </div>
  );
}

function Section({ path: [section = '', ...rest] }: { path: string[] }) {
  const project = useProject();
  useTitle(`${TABS.find(([, path]) => path === section)?.[0] ?? 'Deploy'} · ${project.name}`);
  const preparing = !section && project.state === 'PREPARING' && !project.agents && !lacksFunds(project);
  const pages = {
    '': <AgentsPage />,
    deploy: <DeployPage path={rest} />,
    notices: <NoticesPage />,
    models: <ModelsPage />,
    jobs: <JobsPage />,
    billing: <BillingPage />,
    access: <AccessPage />,
    settings: <SettingsPage />,
  };
  return (
    <>
      <div class="heading">
        <h1>{printable(project.name)}</h1>
        <Balance />
      </div>
      <Tabs label="Project" base={project.path} tabs={[...TABS]} />
      <Trouble />
      {preparing ? (
        <Notice tone="busy">Preparing the project. {printable(project.message ?? '')}</Notice>
      ) : (
        (new Map(Object.entries(pages)).get(section) ?? <NotFound />)
      )}
    </>
  );
}

export function ProjectPages({ id, path }: { id: string; path: string[] }) {
  const query = useQuery(`project ${id}`, () => request('GET', `/projects/${encodeURIComponent(id)}`), 3000);
  const [section, agent, ...rest] = path;
  return (
    <Loaded query={query} rows={4}>
      {(project) => (
        <ProjectContext.Provider value={project}>
          <InvitationNotice project={project} />
          {section === 'agents' && agent ? <AgentPages key={agent} name={agent} path={rest} /> : <Section path={path} />}
        </ProjectContext.Provider>
      )}
    </Loaded>
  );
}
