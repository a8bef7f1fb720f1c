import { useOffer } from '../api/offer';
import type { Schema } from '../api/schema';
import { approximately, millisatoshis } from '../format';
import { session } from '../session/session';
import { useTitle } from '../shell/page';
import { Icon } from '../ui/Icon';
import { Loaded, Panel } from '../ui/Panel';
import { Notice } from '../ui/Status';
import { Table } from '../ui/Table';
import { Calculator } from './Calculator';
import { Contact } from './Contact';
import { waysToPay, welcomeCredit } from './funding';
import { LegalLinks } from './LegalLinks';
import { ModelPrices } from './ModelPrices';
import { OtherProviders } from './OtherProviders';
import { priceRows } from './prices';
import { Templates } from './Templates';

const steps = (ways: string) =>
  [
    ['key', 'Make a key', 'It is your whole account. There is no form, no email address and no card.'],
    ['wallet', 'Add satoshis', `${ways} You can cap what a day may cost.`],
    ['template', 'Deploy', 'A template, a folder, a Git address or an image. It gets an address, models and one bill.'],
  ] as const;

function Prices({ list, hardware }: { list: Schema<'OfferedPrices'>; hardware?: Schema<'OfferedHardware'> }) {
  const prices = { ...list.prices, ...list.optionalPrices };
  return (
    <div class="columns" id="prices">
      <Panel title="Prices" about="One BSV is 100,000,000 sat. Usage is measured, and has signed receipts that you can verify.">
        <Table
          rows={priceRows(prices, hardware)}
          id={({ title }) => title}
          columns={[
            { title: 'What', cell: ({ title }) => title },
            {
              title: 'Price',
              kind: 'number',
              cell: ({ msat }) => [
                <strong>{millisatoshis(msat)}</strong>,
                <span class="muted"> {approximately(msat / 1000, list.currency)}</span>,
              ],
            },
            { title: 'Per', cell: ({ unit }) => <span class="muted">{unit}</span> },
          ]}
        />
      </Panel>
      <Panel title="Estimate your agent">
        <Calculator prices={prices} currency={list.currency} />
      </Panel>
    </div>
  );
}

export function OfferPage() {
  const offer = useOffer();
  const { signUp, name, payments, welcome } = offer.data ?? {};
  const start = session.value ? '/' : signUp === 'closed' ? '/sign-in' : '/sign-up';
  useTitle('Hosting for AI agents');
  return (
    <>
      <section class="hero">
        <h1>Your agent, its model and its bill, in one place</h1>
        <p class="muted">
          {name ?? 'This provider'} runs your AI agents and services. You pay for what you use, in satoshis of Bitcoin SV (BSV).
        </p>
        <div class="actions">
          <a class="button primary large" href={start}>
            {session.value ? 'Your projects' : signUp === 'closed' ? 'Sign in' : 'Get started'}
          </a>
          <a class="button large" href="#prices">
            See prices
          </a>
        </div>
        {welcome && signUp !== 'closed' && <p>{welcomeCredit({ welcome })}</p>}
        {signUp === 'invited' && <p class="muted">New customers need an invitation from the provider.</p>}
        {signUp === 'closed' && <p class="muted">This provider takes no new customers now.</p>}
        <Contact />
        {payments?.playMoney && (
          <Notice tone="off">
            <strong>This is a local cluster with play money.</strong> It takes no real coins.
          </Notice>
        )}
      </section>
      <ol class="cards how">
        {steps(offer.data ? waysToPay(offer.data) : '').map(([icon, title, text]) => (
          <li class="card">
            <h2>
              <span class="tile">
                <Icon name={icon} />
              </span>
              {title}
            </h2>
            <span class="muted">{text}</span>
          </li>
        ))}
      </ol>
      <Loaded query={offer} rows={6}>
        {({ priceList, models, templates, hardware }) => (
          <>
            {priceList && <Prices list={priceList} hardware={hardware} />}
            {models.length > 0 && (
              <Panel title="Models" about="Your agents call them with any OpenAI client, from the same balance.">
                <ModelPrices models={models} />
              </Panel>
            )}
            <Panel
              title="Templates"
              about="Start from one of these, or from an application of the gallery once you are signed in. Light use is a tenth of the CPU and half the memory that it requests."
            >
              <Templates templates={templates} href={start} />
            </Panel>
          </>
        )}
      </Loaded>
      <OtherProviders />
      <LegalLinks />
    </>
  );
}
