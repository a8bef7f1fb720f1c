import { useSignal } from '@preact/signals';
import { useLocation } from 'preact-iso';
import { useOffer } from '../api/offer';
import { TopUp } from '../billing/TopUp';
import { Templates } from '../offer/Templates';
import { lacksFunds, useProject } from '../project/context';
import { Icon } from '../ui/Icon';
import { Loaded, Panel } from '../ui/Panel';
import { Plan } from './Plan';
import type { Choice } from './source';
import { FolderSource, GitSource, ImageSource } from './Sources';

const SOURCES = [
  ['template', 'Template', undefined],
  ['folder', 'Folder', FolderSource],
  ['git', 'Git', GitSource],
  ['image', 'Image', ImageSource],
] as const;

export function DeployPage({ path: [kind = 'template', template] }: { path: string[] }) {
  const project = useProject();
  const { route } = useLocation();
  const offer = useOffer();
  const chosen = useSignal<Choice | undefined>(undefined);
  const base = `${project.path}/deploy`;
  const Source = SOURCES.find(([name]) => name === kind)?.[2];

  if (lacksFunds(project)) {
    return (
      <Panel title="Add funds to deploy" about="Builds and agents are paid from the project's balance.">
        <TopUp />
      </Panel>
    );
  }
  if (template) {
    return (
      <Plan
        key={template}
        choice={{ source: { template }, name: template, title: `Template ${template}`, pushArguments: template }}
        onBack={() => route(base)}
      />
    );
  }
  if (chosen.value) return <Plan choice={chosen.value} onBack={() => (chosen.value = undefined)} />;
  return (
    <Panel title="Deploy" about="You see the plan and its price before anything runs.">
      <nav class="segments" aria-label="Source">
        {SOURCES.map(([name, title]) => (
          <a class="button" href={`${base}/${name}`} aria-current={name === kind ? 'page' : undefined}>
            <Icon name={name} /> {title}
          </a>
        ))}
      </nav>
      {Source ? (
        <Source choose={(choice) => (chosen.value = choice)} />
      ) : (
        <Loaded query={offer}>{({ templates }) => <Templates templates={templates} link={(name) => `${base}/template/${name}`} />}</Loaded>
      )}
    </Panel>
  );
}
