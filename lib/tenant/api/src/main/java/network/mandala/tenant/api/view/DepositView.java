package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import network.mandala.tenant.api.schema.OneOf;

/** Where a project is paid. */
public record DepositView(
    String address,
    @OneOf({"main", "test"}) String network,
    @JsonPropertyDescription(
            "BTC wallets open it too, so put the address into a QR code instead. It is empty for play money.")
        String uri,
    @JsonPropertyDescription("Seen and not yet credited; the 50 largest.") List<Pending> pending,
    @JsonPropertyDescription("The newest 50.") List<Credited> credited,
    @JsonPropertyDescription("The address belongs to a local cluster, and no wallet can pay it.")
        boolean playMoney) {
  public DepositView {
    credited = credited == null ? List.of() : List.copyOf(credited);
    pending = pending == null ? List.of() : List.copyOf(pending);
  }

  /**
   * What one transaction pays to the project.
   *
   * @param confirmations 0 until it is in a block
   */
  public record Pending(String txid, long satoshis, int confirmations, int neededConfirmations) {}

  /** What one transaction has added to the balance. */
  public record Credited(String txid, long satoshis) {}

  /** The parameter sv tells wallets that it is not an address of BTC, which looks the same. */
  public static String uriOf(String address) {
    return "bitcoin:" + address + "?sv";
  }
}
