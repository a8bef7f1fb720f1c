package network.mandala.bridge;

import java.util.Map;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;

/**
 * JSON replies for features of older servers that the bridge does not offer. None of them moves
 * money or trusts a claim.
 */
final class UnsupportedRoutes {
  private static final Map<String, Object> NO_TEE = Map.of("enabled", false);

  private UnsupportedRoutes() {}

  /** Administration of overlay services, which projects here do not have. */
  static Reply overlay(Call call, Project project) {
    return overlay(call);
  }

  static Reply overlay(Call call) {
    return Reply.json(
        501,
        Map.of(
            "error",
            "This provider does not support overlay services",
            "code",
            "ERR_OVERLAY_NOT_SUPPORTED"));
  }

  /** The bridge does not attest confidential machines. */
  static Reply tee(IncomingRequest request, Map<String, String> variables) {
    return Reply.ok(NO_TEE);
  }

  static Reply tee(Call call) {
    return Reply.ok(NO_TEE);
  }

  /** No claim is ever reported as verified. */
  static Reply unverified(IncomingRequest request, Map<String, String> variables) {
    return Reply.ok(Map.of("enabled", false, "valid", false));
  }

  static Reply unverified(Call call) {
    return Reply.ok(Map.of("enabled", false, "valid", false));
  }

  static Reply unattested(IncomingRequest request, Map<String, String> variables) {
    return Reply.json(404, Map.of("error", "Attestation not found", "enabled", false));
  }

  static Reply noReceipts(IncomingRequest request, Map<String, String> variables) {
    return Reply.ok(Map.of("enabled", false, "receipts", new String[0]));
  }

  /** Registering claims, and taking money out of the installation's wallet. */
  static Reply teeRefused(Call call) {
    return Reply.json(
        501,
        Map.of(
            "error", "This provider has no TEE",
            "code", "ERR_TEE_NOT_SUPPORTED",
            "enabled", false));
  }
}
