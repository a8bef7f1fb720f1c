package network.mandala.wallet.deposit;

import java.time.Duration;

/** What follows for one output from the depth of its block. */
record DepositStep(State state, Money money) {
  /** From here on, a reorganization is not expected. */
  static final int FINAL_DEPTH = 6;

  private static final int COINBASE_DEPTH = 100;
  private static final Duration PATIENCE = Duration.ofDays(14);

  enum State {
    OPEN,
    /** Not mined in time. It opens again if the index lists it as mined. */
    DROPPED,
    /** Paid to an earlier key, whose holder could take it back until it is swept. */
    HELD,
    SETTLED
  }

  enum Money {
    NOTHING,
    CREDIT,
    REVERSE
  }

  /** An output that is followed. */
  record Open(int needed, boolean credited, boolean toCurrentKey, Duration age) {}

  /**
   * @param satoshis of all the transaction's deposits, since a reorganization undoes them together
   */
  static int needed(long satoshis, long largeSatoshis) {
    return satoshis >= largeSatoshis ? FINAL_DEPTH : 1;
  }

  static int neededForCoinbase() {
    return COINBASE_DEPTH;
  }

  /**
   * @param confirmations 0 if it is in no block of the longest chain
   */
  static DepositStep decide(Open deposit, int confirmations) {
    if (confirmations == 0) {
      return new DepositStep(
          deposit.age().compareTo(PATIENCE) > 0 ? State.DROPPED : State.OPEN,
          deposit.credited() ? Money.REVERSE : Money.NOTHING);
    }
    boolean credits =
        !deposit.credited() && deposit.toCurrentKey() && confirmations >= deposit.needed();
    var money = credits ? Money.CREDIT : Money.NOTHING;
    if (confirmations < Math.max(deposit.needed(), FINAL_DEPTH)) {
      return new DepositStep(State.OPEN, money);
    }
    return new DepositStep(credits || deposit.credited() ? State.SETTLED : State.HELD, money);
  }

  /** Whether the wallet gets the output now. It can never give one back. */
  boolean isFinal() {
    return state == State.SETTLED || state == State.HELD;
  }
}
