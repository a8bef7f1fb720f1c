import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { Agent } from '../api/schema';
import { download } from '../download';
import { clock, plural } from '../format';
import { useProject } from '../project/context';
import { Command } from '../ui/Copy';
import { Button } from '../ui/Form';
import { Failure, Notice } from '../ui/Status';
import { VirtualList } from '../ui/VirtualList';
import type { Line } from './timeline';
import { useTimeline } from './useTimeline';

export function LogView({ lines, short, empty = 'Nothing was logged yet.' }: { lines?: Line[]; short?: boolean; empty?: string }) {
  const style = short ? 'log short' : 'log';
  if (!lines?.length) return <div class={`${style} no-lines`}>{lines ? empty : 'Loading…'}</div>;
  return (
    <VirtualList label="Log" class={style} rows={lines} rowPixels={22} follow>
      {({ at, source, text }, index) => (
        <div key={index} class={`log-line ${source}`}>
          <time>{clock(at)}</time>
          <span class="source">{source}</span>
          <span>{text}</span>
        </div>
      )}
    </VirtualList>
  );
}

export function LogsTab({ agent }: { agent: Agent }) {
  const { command } = useProject();
  const { name } = agent.metadata;
  const { lines, error, notes, loadEarlier } = useTimeline(agent, 2000);
  const search = useSignal('');
  const wanted = search.value.toLowerCase();
  const shown = useMemo(() => (wanted ? lines?.filter(({ text }) => text.toLowerCase().includes(wanted)) : lines), [lines, wanted]);
  const save = () => download(`${name}.log`, (shown ?? []).map(({ time, source, text }) => `${time} ${source} ${text}\n`).join(''));
  return (
    <>
      <div class="heading">
        <div class="inline">
          <input
            type="search"
            aria-label="Search the log"
            placeholder="Search"
            onInput={(event) => (search.value = event.currentTarget.value)}
          />
          <span class="muted">{shown && plural(shown.length, 'line')}</span>
        </div>
        <div class="actions">
          {loadEarlier && (
            <Button busy={loadEarlier.busy} onClick={loadEarlier.run}>
              Load earlier lines
            </Button>
          )}
          <Button onClick={save}>Download</Button>
        </div>
      </div>
      <Failure error={error ?? loadEarlier?.error} />
      {notes?.map((note) => (
        <Notice tone="off">Note: {note}.</Notice>
      ))}
      <LogView lines={shown} empty={wanted ? 'No loaded line has this text.' : undefined} />
      <Command text={command(`agent logs ${name} --follow`)} />
    </>
  );
}
