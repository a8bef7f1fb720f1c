import { useSignal } from '@preact/signals';
import { useState } from 'preact/hooks';
import { useAction } from '../api/action';
import { ApiError, type Result } from '../api/client';
import { useOffer } from '../api/offer';
import { dateTime, satoshis, sentence, shortKey, webAddress } from '../format';
import { useOperation, useProject } from '../project/context';
import { Command, Copyable } from '../ui/Copy';
import { Dialog } from '../ui/Dialog';
import { Button, Field, Form, numberIn } from '../ui/Form';
import { Loaded } from '../ui/Panel';
import { QrCode } from '../ui/QrCode';
import { Notice } from '../ui/Status';

function Address({ deposit: { address = '', uri = '', network, pending = [] } }: { deposit: Result<'billing.deposit'> }) {
  const { word } = useProject();
  return (
    <>
      <div class="pay">
        <QrCode text={uri} label="QR code of the address" />
        <div class="stack">
          <p>
            Send any amount of <strong>BSV{network === 'test' && ' testnet coins'}</strong> from a wallet or an exchange. BTC sent here is
            lost. The address is this project's for good.
          </p>
          <Copyable text={address} what="address" />
          <Command text={`mandala project topup ${word}`} />
        </div>
      </div>
      {pending.map((payment) => (
        <Notice key={payment.txid} tone="busy">
          <strong>{satoshis(payment.satoshis)} are on their way; do not pay again.</strong> Transaction {shortKey(payment.txid)} has{' '}
          {payment.confirmations} of {payment.neededConfirmations} confirmations.
        </Notice>
      ))}
    </>
  );
}

function Voucher() {
  const { call, word, needs } = useProject();
  const code = useSignal('');
  const credited = useSignal<number | undefined>(undefined);
  const redeem = useAction(async () => {
    credited.value = (await call('billing.redeem', { code: code.value })).satoshis;
    code.value = '';
  });
  return (
    <Form action={redeem} submit="Redeem" forbidden={needs('admin')} command={`mandala project redeem CODE -p ${word}`}>
      <Field label="Voucher" value={code} required placeholder="The code from your provider" />
      {credited.value !== undefined && !redeem.error && <Notice tone="ok">{satoshis(credited.value)} were credited.</Notice>}
    </Form>
  );
}

function Invoice({ id }: { id: string }) {
  return (
    <Loaded query={useOperation('billing.invoice-state', { id }, 2000)}>
      {({ paid, paymentRequest = '', expiresAt, ...invoice }) =>
        paid ? (
          <Notice tone="ok">{satoshis(invoice.satoshis)} were credited.</Notice>
        ) : (
          <div class="pay">
            <QrCode text={`lightning:${paymentRequest}`} label="QR code of the invoice" />
            <div class="stack">
              <p>
                Pay {satoshis(invoice.btcSatoshis)} of BTC until {dateTime(expiresAt)}.
              </p>
              <Copyable text={paymentRequest} what="invoice" />
            </div>
          </div>
        )
      }
    </Loaded>
  );
}

/** The ways that need an amount first. */
function PayNow({ address }: { address?: string }) {
  const { call, needs, network } = useProject();
  const [amount, way] = [useSignal(''), useSignal(address ? 'wallet' : 'lightning')];
  const [done, setDone] = useState<{ invoice?: string; txid?: string }>({});
  const pay = useAction(async () => {
    const wanted = numberIn(amount, 'The amount') ?? 0;
    setDone({});
    if (way.value === 'lightning' || !address) return setDone({ invoice: (await call('billing.invoice', { satoshis: wanted })).id });
    const txid = await (await import('./wallet')).payAddress(address, wanted, network);
    setDone({ txid });
    amount.value = '';
    // The provider finds the payment by itself too, so a failure here must not invite another.
    await call('billing.deposit-notice', { txid }).catch(() => undefined);
  });
  const ways = [
    ...(address ? [['wallet', 'BRC-100 wallet on this device'] as const] : []),
    ['lightning', 'Lightning, if the provider has it'] as const,
  ];
  return (
    <details>
      <summary>Pay with a wallet on this device, or over Lightning</summary>
      <Form action={pay} submit="Pay" forbidden={needs('deployer')}>
        <div class="fields">
          <Field label="Satoshis" kind="number" value={amount} required />
          <Field label="With" value={way} choices={ways} />
        </div>
        {done.txid && (
          <Notice tone="ok">
            Your wallet sent transaction {shortKey(done.txid)}. It is credited when it is in a block; do not pay again.
          </Notice>
        )}
        {done.invoice && <Invoice id={done.invoice} />}
      </Form>
    </details>
  );
}

export function TopUp() {
  const { id, state, message } = useProject();
  const deposit = useOperation('billing.deposit', {});
  const page = webAddress(useOffer().data?.topUpUrl?.replace('{project}', id));
  const notOffered = deposit.error instanceof ApiError && [403, 409, 501].includes(deposit.error.status);
  return (
    <div class="stack">
      {state === 'UNPAID' && message && <Notice tone="info">{message}</Notice>}
      {notOffered ? (
        <p class="muted">{sentence(deposit.error?.message ?? '')}.</p>
      ) : (
        <Loaded query={deposit} rows={4}>
          {(view) => <Address deposit={view} />}
        </Loaded>
      )}
      <Voucher />
      <PayNow key={deposit.data?.address} address={deposit.data?.address} />
      {page && (
        <a href={page} target="_blank" rel="noreferrer">
          Other ways to pay this provider
        </a>
      )}
    </div>
  );
}

export function TopUpButton() {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>Top up</Button>
      {open && (
        <Dialog title="Top up" onClose={() => setOpen(false)}>
          <TopUp />
        </Dialog>
      )}
    </>
  );
}
