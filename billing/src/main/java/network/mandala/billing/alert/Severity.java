package network.mandala.billing.alert;

import network.mandala.accounting.money.Satoshis;

/** How urgent an alert is. */
enum Severity {
  NOTICE("Notice"),
  URGENT("Urgent");

  private static final Satoshis ENOUGH = new Satoshis(10_000_000);

  private final String word;

  Severity(String word) {
    this.word = word;
  }

  static Severity of(Satoshis balance) {
    return balance.compareTo(ENOUGH) < 0 ? URGENT : NOTICE;
  }

  String word() {
    return word;
  }
}
