package network.mandala.bridge.deploy;

import java.util.HexFormat;
import network.mandala.identity.HexId;
import network.mandala.identity.bsv.Counterparty;
import network.mandala.identity.bsv.Invoice;
import network.mandala.identity.bsv.SecurityLevel;
import network.mandala.identity.bsv.WalletKey;

/** Signed upload URLs. Holding one is the permission to upload. */
public final class UploadAddress {
  private static final String PATH = "/api/v1/upload/";
  private static final String PROTOCOL = "url signing";

  private final Counterparty self;
  private final String base;

  /**
   * @param base the bridge's URL, without a trailing slash
   */
  public UploadAddress(WalletKey node, String base) {
    this.self = node.withSelf();
    this.base = base;
  }

  /** Whether it has the form of the id of a deployment. */
  public static boolean isId(String text) {
    return HexId.isValid(text);
  }

  String of(String deployment) {
    var signature = self.sign(invoice(deployment), HexFormat.of().parseHex(deployment));
    return base + PATH + deployment + "/" + HexFormat.of().formatHex(signature);
  }

  /** Whether the address of this deployment has this signature. */
  public boolean isOurs(String deployment, String signature) {
    try {
      return self.verify(
          invoice(deployment),
          HexFormat.of().parseHex(deployment),
          HexFormat.of().parseHex(signature));
    } catch (IllegalArgumentException notHexadecimal) {
      return false;
    }
  }

  private static Invoice invoice(String deployment) {
    return Invoice.of(SecurityLevel.EVERY_COUNTERPARTY, PROTOCOL, deployment);
  }
}
