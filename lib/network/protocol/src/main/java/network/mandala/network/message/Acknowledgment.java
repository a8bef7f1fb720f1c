package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import network.mandala.http.Json;
import network.mandala.p2p.PeerId;

/**
 * A payer's signature under a receipt: it got the output, and accepts the cost.
 *
 * @param author the payer
 * @param body not to be changed
 */
public record Acknowledgment(PeerId author, Receipt receipt, ObjectNode body) implements Message {

  /** The body, to be signed. */
  public static ObjectNode of(Receipt receipt) {
    return Json.object().set("receipt", receipt.body());
  }

  public PeerId provider() {
    return receipt.author();
  }

  /** By the payer's clock. */
  public Instant at() {
    return Members.time(body.get("timestamp"));
  }

  /** With both signatures, on one line. */
  public String json() {
    return new String(Signatures.canonical(body), StandardCharsets.UTF_8);
  }
}
