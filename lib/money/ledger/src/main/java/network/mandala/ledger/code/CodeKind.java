package network.mandala.ledger.code;

import java.util.Locale;

/** What a code is good for. */
public enum CodeKind {
  /** Lets one key create projects. */
  INVITATION,
  /** Credits one project. */
  VOUCHER;

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
