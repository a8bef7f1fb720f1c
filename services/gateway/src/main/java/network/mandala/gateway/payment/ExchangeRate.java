package network.mandala.gateway.payment;

import network.mandala.inference.Rates;

/**
 * Converts prices, which are in BSV, to the Bitcoin that Lightning pays. Rounds up. Nothing is
 * converted back: a Lightning payment never enters a balance.
 */
public record ExchangeRate(long bsvPerBtc) {
  /** For prices that are already in Bitcoin. */
  static final ExchangeRate PAR = new ExchangeRate(1);

  long btcSatoshis(long bsvSatoshis) {
    return Math.ceilDiv(bsvSatoshis, bsvPerBtc);
  }

  Rates inBtc(Rates bsv) {
    return new Rates(
        Math.ceilDiv(bsv.inputMillisatoshis(), bsvPerBtc),
        Math.ceilDiv(bsv.outputMillisatoshis(), bsvPerBtc),
        Math.ceilDiv(bsv.timeMillisatoshis(), bsvPerBtc));
  }
}
