import type { Agent } from '../api/schema';
import { plural, satoshis } from '../format';
import { useOperation, useProject } from '../project/context';
import { Command } from '../ui/Copy';
import { Figure, Loaded, Panel } from '../ui/Panel';

const DAYS = 30;

/** Earned against spent. */
export function Earnings({ agent: { metadata, status } }: { agent: Agent }) {
  const { command, path } = useProject();
  const query = useOperation('agent.earnings', { agent: metadata.name, days: DAYS }, 15_000);
  const { earnedSatoshis: earned = 0, spentSatoshis: spent = 0 } = status?.earnings ?? {};
  const receipts = (
    <a class="button" href={`${path}/billing`}>
      Receipts
    </a>
  );
  return (
    <Panel title="Earnings" about="After the provider's share. They pay for hosting and models, and are not paid out." actions={receipts}>
      <Loaded query={query}>
        {({ calls, earnedSatoshis, projectSpentSatoshis }) => (
          <div class="figures">
            <Figure label={`Earned in ${DAYS} days`} value={satoshis(earnedSatoshis)} note={`by ${plural(calls, 'paid call')}`} />
            <Figure label={`Spent in ${DAYS} days`} value={satoshis(projectSpentSatoshis)} note="by the whole project" />
            <Figure
              label="Earned less spent this month"
              value={satoshis(status?.earnings && earned - spent)}
              note={status?.earnings && `${satoshis(earned)} against about ${satoshis(spent)} for this agent, renewed every five minutes`}
            />
          </div>
        )}
      </Loaded>
      <Command text={command(`agent earnings ${metadata.name}`)} />
    </Panel>
  );
}
