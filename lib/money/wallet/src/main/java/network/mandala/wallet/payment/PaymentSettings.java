package network.mandala.wallet.payment;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.identity.PublicKey;
import org.jspecify.annotations.Nullable;

/**
 * The payment configuration.
 *
 * @param trustsTests accept testnet payments without checking the network
 * @param prefixLife how long a payment request is valid
 * @param most maximum satoshis per payment
 * @param waitTime how long a payment's request waits until the network has seen it
 * @param main where payments of mainnet are checked; null: none are taken
 * @param test where payments of testnet are checked; null: none are taken
 * @param bucketFolder the settings of the bucket that archives payments; null: there is none
 * @param playMoney deposits come from a stand-in chain
 */
public record PaymentSettings(
    boolean trustsTests,
    Duration prefixLife,
    long most,
    Duration waitTime,
    @Nullable Services main,
    @Nullable Services test,
    List<String> testPayers,
    @Nullable Path bucketFolder,
    Deposits deposits,
    boolean playMoney) {

  /** Whether projects on mainnet get an address. */
  public boolean takesDeposits() {
    return playMoney || (!trustsTests && main != null && main.index() != null);
  }

  /** Testnet coins are free, so they count only where the provider says so. */
  public boolean acceptsTestCoinsOf(PublicKey payer) {
    return trustsTests || testPayers.contains("*") || testPayers.contains(payer.hex());
  }

  /**
   * The services of one network.
   *
   * @param arcToken file with the token of ARC; null: it needs none
   * @param headersToken file with the token of the block headers service; null: it needs none
   * @param index WhatsOnChain's API; null: no deposits are taken
   * @param indexToken file with its key; null or missing: it needs none
   */
  public record Services(
      URI arc,
      @Nullable Path arcToken,
      URI headers,
      @Nullable Path headersToken,
      @Nullable URI index,
      @Nullable Path indexToken) {}

  /**
   * How deposit addresses are watched.
   *
   * @param interval between two questions about an address, if the rate allows it
   * @param largeSatoshis from this sum on, a transaction needs six confirmations
   */
  public record Deposits(Duration interval, int requestsPerSecond, long largeSatoshis) {}
}
