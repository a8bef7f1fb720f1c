import { useSignal } from '@preact/signals';
import { useLocation } from 'preact-iso';
import { operation } from '../api/client';
import { useQuery } from '../api/query';
import { printable } from '../format';
import { manualEntrance, searchQuery } from '../manual/links';
import { useProjects } from '../project/ProjectsPage';
import { session } from '../session/session';
import { Dialog } from '../ui/Dialog';

const SHOWN = 8;
const PROJECT_PAGES = ['Deploy', 'Notices', 'Models', 'Jobs', 'Billing', 'Access', 'Settings'];

function usePlaces(project?: string): [title: string, kind: string, path: string][] {
  const projects = useProjects(0).data ?? [];
  const agents = useQuery(`palette ${project}`, async () => (project ? operation(project, 'agent.list', {}) : []), 0).data;
  type Place = [string, string, string];
  return [
    ...(agents ?? []).map(({ metadata: { name } }): Place => [name, 'Agent', `/projects/${project}/agents/${name}`]),
    ...(project ? PROJECT_PAGES : []).map((title): Place => [title, 'This project', `/projects/${project}/${title.toLowerCase()}`]),
    ...projects.map(({ id, name }): Place => [printable(name), 'Project', `/projects/${id}`]),
    ...(session.value?.provider ? [['Provider', 'Page', '/provider'] as Place] : []),
    ['Account', 'Page', '/account'],
    ['Command line', 'Page', '/connect'],
    ['Docs', 'Page', manualEntrance(session.value?.provider)],
    ['Prices', 'Page', '/offer'],
  ];
}

/** Goes to any agent, project or page by its name. */
export function Palette({ project, onClose }: { project?: string; onClose: () => void }) {
  const { route } = useLocation();
  const [search, chosen] = [useSignal(''), useSignal(0)];
  const typed = search.value.trim();
  const places = usePlaces(project)
    .filter(([title]) => title.toLowerCase().includes(typed.toLowerCase()))
    .slice(0, SHOWN);
  if (typed) places.push([`Search the manual for “${typed}”`, 'Docs', `/docs${searchQuery(typed)}`]);
  function go(path?: string) {
    if (!path) return;
    onClose();
    route(path);
  }
  function onKeyDown(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) chosen.value = (chosen.value + step + places.length) % places.length;
    if (event.key === 'Enter') go(places[chosen.value]?.[2]);
    if (step || event.key === 'Enter') event.preventDefault();
  }
  function onInput({ currentTarget }: { currentTarget: HTMLInputElement }) {
    search.value = currentTarget.value;
    chosen.value = 0;
  }
  return (
    <Dialog title="Go to" onClose={onClose}>
      <input
        type="text"
        role="combobox"
        aria-label="Agent, project or page"
        aria-expanded
        aria-controls="places"
        aria-activedescendant={`place-${chosen}`}
        onInput={onInput}
        onKeyDown={onKeyDown}
      />
      <ul id="places" class="places" role="listbox" aria-label="Places">
        {places.map(([title, kind, path], index) => (
          <li id={`place-${index}`} role="option" aria-selected={index === chosen.value} onClick={() => go(path)}>
            <span class="one-line">{title}</span> <span class="muted">{kind}</span>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
