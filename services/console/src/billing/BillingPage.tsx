import { useSignal } from '@preact/signals';
import { useOffer } from '../api/offer';
import { approximately, dateTime, duration, perHour, printable, satoshis, shellWord, shortKey, UNKNOWN } from '../format';
import { useOperation, useProject } from '../project/context';
import { Chart } from '../ui/Chart';
import { DialogButton } from '../ui/Dialog';
import { Button, Field, numberIn } from '../ui/Form';
import { Empty, Figure, Loaded, Panel } from '../ui/Panel';
import { Table } from '../ui/Table';
import { PaidCalls } from './PaidCalls';
import { Receipts } from './Receipts';
import { withForecast } from './runway';
import { Statement } from './Statement';

const PAGE = 15;
const TWO_DAYS_MS = 2 * 86_400_000;

function DailyLimit() {
  const { call, word, needs } = useProject();
  const limit = useSignal('');
  return (
    <DialogButton
      label="Set a daily limit"
      title="Limit a day's spending"
      submit="Save"
      forbidden={needs('admin')}
      command={`mandala project limit ${word} ${limit.value.trim() ? `--per-day ${shellWord(limit.value.trim())}` : '--clear'}`}
      work={() => call('billing.set-limit', { satoshisPerDay: numberIn(limit, 'The limit') })}
    >
      <Field
        label="Satoshis a day"
        kind="number"
        value={limit}
        placeholder="No limit"
        hint="At the limit, agents and model calls stop until 00:00 UTC. Data stays."
      />
    </DialogButton>
  );
}

function Funds() {
  const { createdAt } = useProject();
  const currency = useOffer().data?.priceList?.currency;
  const funds = useOperation('billing.balance', {});
  const limit = useOperation('billing.limit', {}, 15_000).data;
  const created = Date.parse(createdAt ?? '');
  const history = useOperation('billing.history', { days: Date.now() - created < TWO_DAYS_MS ? 2 : 30 }, 60_000);
  return (
    <Loaded query={funds} rows={5}>
      {({ balanceSatoshis = 0, heldSatoshis, burnSatoshisPerHour: rate, runwaySeconds }) => (
        <>
          <div class="figures">
            <Figure
              label={balanceSatoshis < 0 ? 'Due' : 'Balance'}
              value={satoshis(Math.abs(balanceSatoshis))}
              note={heldSatoshis ? `and ${satoshis(heldSatoshis)} reserved` : approximately(balanceSatoshis, currency)}
            />
            <Figure label="Spending" value={rate == null ? 'nothing' : perHour(rate)} note="in the last hour" />
            <Figure label="Lasts" value={runwaySeconds == null ? UNKNOWN : duration(runwaySeconds)} note="at this rate" />
            <Figure
              label="Today"
              value={satoshis(limit?.spentTodaySatoshis)}
              note={limit && (limit.satoshisPerDay ? `of at most ${satoshis(limit.satoshisPerDay)}` : 'no daily limit')}
            />
          </div>
          <Panel title="Balance" about="The dotted line continues at the current rate." actions={<DailyLimit />}>
            <Loaded query={history} rows={3}>
              {({ points = [], stepSeconds = 0 }) => {
                const ends = points.map(({ start = '', balanceSatoshis: value }) => ({
                  at: Date.parse(start) + stepSeconds * 1000,
                  value,
                }));
                const past = ends.filter(({ at }) => !(at < created - stepSeconds * 1000));
                return <Chart large label="Balance" format={satoshis} points={withForecast(past, balanceSatoshis, rate, Date.now())} />;
              }}
            </Loaded>
          </Panel>
        </>
      )}
    </Loaded>
  );
}

function Entries() {
  const { word } = useProject();
  const earlier = useSignal<number[]>([]);
  const query = useOperation('billing.entries', { limit: PAGE, beforeId: earlier.value.at(-1) }, 10_000);
  const lastId = query.data?.length === PAGE ? query.data.at(-1)?.id : undefined;
  const actions = (
    <>
      {earlier.value.length > 0 && <Button onClick={() => (earlier.value = earlier.value.slice(0, -1))}>Newer</Button>}
      {lastId && <Button onClick={() => (earlier.value = [...earlier.value, lastId])}>Older</Button>}
    </>
  );
  return (
    <Panel title="Charges and payments" actions={actions}>
      <Loaded query={query} rows={4}>
        {(entries) =>
          entries.length ? (
            <Table
              rows={entries}
              id={({ id }) => id}
              columns={[
                { title: 'When', cell: ({ at }) => dateTime(at) },
                { title: 'Kind', cell: ({ kind }) => kind },
                { title: 'For', cell: ({ reason = '' }) => shortKey(printable(reason)) },
                {
                  title: 'Amount',
                  kind: 'number',
                  cell: ({ satoshis: amount = 0 }) => (amount > 0 ? <span class="status ok">+{satoshis(amount)}</span> : satoshis(amount)),
                },
                { title: 'Balance', kind: 'number', cell: ({ balanceAfterSatoshis }) => satoshis(balanceAfterSatoshis) },
              ]}
            />
          ) : (
            <Empty icon="receipt" command={`mandala ledger entries ${word}`}>
              There are no entries here. Those of earlier months are summed up in their statements.
            </Empty>
          )
        }
      </Loaded>
    </Panel>
  );
}

export function BillingPage() {
  const { id, call, word } = useProject();
  return (
    <>
      <Funds />
      <div class="columns">
        <Statement id={id} command={`mandala ledger statement ${word}`} load={(month) => call('billing.statement', { month })} />
        <Receipts />
      </div>
      <Entries />
      <PaidCalls />
    </>
  );
}
