package network.mandala.wallet.spend;

import java.time.Duration;
import network.mandala.wallet.chain.Destination;
import org.jspecify.annotations.Nullable;

/**
 * The wallet configuration.
 *
 * @param main where satoshis of mainnet are swept to; null: they stay
 * @param test the same of testnet
 * @param funding satoshis that the key of a project is paid once; 0: none is
 * @param every how often deposits are looked at
 */
public record WalletSettings(
    @Nullable Destination main,
    @Nullable Destination test,
    SweepRules rules,
    long funding,
    Duration every) {
  /**
   * When and how much is swept.
   *
   * @param above least satoshis of a sweep
   * @param keep satoshis that stay in the wallet
   * @param feePerKilobyte satoshis that miners get for 1000 bytes
   */
  public record SweepRules(long above, long keep, long feePerKilobyte) {}
}
