import { useSignal } from '@preact/signals';
import type { Result } from '../api/client';
import { useQuery } from '../api/query';
import { download } from '../download';
import { csv, millisatoshis, satoshis } from '../format';
import { Command } from '../ui/Copy';
import { Button } from '../ui/Form';
import { Loaded, Panel } from '../ui/Panel';
import { Table } from '../ui/Table';

type Month = Result<'billing.statement'>;

const MONTH = new Intl.DateTimeFormat('en-US', { month: 'long', year: 'numeric', timeZone: 'UTC' });

function charges({ usage = [], models = [] }: Month) {
  return [
    ...usage.map(({ meter, quantity, unit, millisatoshis }) => ({ what: meter, amount: Number(quantity), unit, millisatoshis })),
    ...models.map(({ model, calls, millisatoshis }) => ({ what: `model ${model}`, amount: calls, unit: 'calls', millisatoshis })),
  ];
}

function rows(month: Month): (string | number | undefined)[][] {
  return [
    ['month', 'line', 'name', 'quantity', 'unit', 'satoshis'],
    ...[
      ['balance', 'opening', undefined, undefined, month.openingSatoshis],
      ...(month.entries ?? []).map(({ kind, count, addedSatoshis = 0, removedSatoshis = 0 }) => [
        'entries',
        kind,
        count,
        'entries',
        addedSatoshis - removedSatoshis,
      ]),
      ['balance', 'closing', undefined, undefined, month.closingSatoshis],
      ...charges(month).map(({ what, amount, unit, millisatoshis = 0 }) => ['usage', what, amount, unit, millisatoshis / 1000]),
      ...(month.projects ?? []).map(({ project, displayName, chargedSatoshis }) => [
        'charged',
        displayName ?? project,
        undefined,
        undefined,
        chargedSatoshis,
      ]),
    ].map((row) => [month.month, ...row]),
  ];
}

/** A month of a project, or of the installation. */
export function Statement({ id, command, load }: { id: string; command: string; load: (month: string) => Promise<Month> }) {
  const today = new Date();
  const months = Array.from({ length: 24 }, (_, back) => new Date(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - back)));
  const chosen = useSignal(today.toISOString().slice(0, 7));
  const query = useQuery(`statement ${id} ${chosen.value}`, () => load(chosen.value), 60_000);
  const actions = (
    <>
      <select class="compact" aria-label="Month" value={chosen.value} onInput={(event) => (chosen.value = event.currentTarget.value)}>
        {months.map((month) => (
          <option value={month.toISOString().slice(0, 7)}>{MONTH.format(month)}</option>
        ))}
      </select>
      <Button onClick={() => query.data && download(`statement-${chosen.value}.csv`, `\uFEFF${csv(rows(query.data))}`, 'text/csv')}>
        CSV
      </Button>
    </>
  );
  return (
    <Panel title="Statement" actions={actions}>
      <Loaded query={query} rows={3}>
        {(month) => (
          <>
            <p>
              Opened with {satoshis(month.openingSatoshis)}; {satoshis(month.addedSatoshis)} added, {satoshis(month.removedSatoshis)}{' '}
              removed; {month.complete ? 'closed with' : 'now'} <strong>{satoshis(month.closingSatoshis)}</strong>.
            </p>
            {charges(month).length > 0 && (
              <Table
                rows={charges(month)}
                id={({ what }) => what}
                columns={[
                  { title: 'What', cell: ({ what }) => what },
                  {
                    title: 'Amount',
                    kind: 'number',
                    cell: ({ amount, unit }) => `${amount?.toLocaleString('en-US', { maximumFractionDigits: 6 })} ${unit}`,
                  },
                  { title: 'Cost', kind: 'number', cell: (charge) => millisatoshis(charge.millisatoshis) },
                ]}
              />
            )}
          </>
        )}
      </Loaded>
      <Command text={`${command} --month ${chosen.value}`} />
    </Panel>
  );
}
