package network.mandala.gateway.admin;

import java.time.Clock;
import java.util.Map;
import java.util.function.Supplier;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.http.Request;
import network.mandala.gateway.request.Nonces;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.ledger.change.Changes;

/** Serves /admin. Status and configuration are read-only; only the router lists can be changed. */
public final class Admin {
  /** The prefix of a compressed BIP-340 public key. */
  private static final String EVEN = "02";

  private final AdminSettings settings;
  private final Nonces nonces;
  private final Changes changes;
  private final Routers routers;
  private final Supplier<String> status;
  private final String config;
  private final Clock clock;

  /**
   * @param status as JSON
   * @param config the effective configuration, without secrets
   */
  public Admin(
      AdminSettings settings,
      Nonces nonces,
      Changes changes,
      Routers routers,
      Supplier<String> status,
      Map<String, Object> config,
      Clock clock) {
    this.settings = settings;
    this.nonces = nonces;
    this.changes = changes;
    this.routers = routers;
    this.status = status;
    this.config = RedactedConfig.json(config);
    this.clock = clock;
  }

  /**
   * @throws Refused if the request is unauthorized or invalid
   */
  public Reply answer(Request request) {
    if (settings.keys().isEmpty()) {
      throw new Refused(404, "not-found");
    }
    var caller = caller(request);
    return switch (request.method() + " " + request.path()) {
      case "GET /admin/status" -> Reply.json(200, status.get());
      case "GET /admin/config" -> Reply.json(200, config);
      case "GET /admin/routers" -> Reply.json(200, routers.lists().json());
      case "PUT /admin/routers" -> change(request, caller);
      default -> throw new Refused(404, "not-found");
    };
  }

  private SchnorrPublicKey caller(Request request) {
    var now = clock.instant();
    var signed =
        SignedRequest.check(
            request.authorization(),
            request.method(),
            settings.endpoint() + request.target(),
            request.body(),
            now);
    if (!settings.keys().contains(signed.signer().npub())) {
      throw new Refused(403, "admin-not-allowed");
    }
    if (!nonces.isFirst(signed.id(), now)) {
      throw new Refused(401, "authorization-reused");
    }
    return signed.signer();
  }

  private Reply change(Request request, SchnorrPublicKey caller) {
    var lists = RouterLists.parse(request.body());
    long change =
        changes.begun(
            clock.instant(),
            EVEN + caller.hex(),
            request.method() + " " + request.path(),
            null,
            request.address());
    routers.replace(lists);
    changes.ended(change, 200, null);
    return Reply.json(200, lists.json());
  }
}
