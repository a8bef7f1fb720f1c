package network.mandala.bridge.v2;

import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.bridge.route.SessionCaller;
import network.mandala.bridge.route.SessionGuard;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.Operation;

/**
 * Asks for a recent sign-in before what would let a stolen session last or do lasting harm: new
 * credentials and members, commands in an agent, exports, deletion, and the provider's gifts,
 * blocks, quotas and backups.
 */
public final class RecentSignIn implements SessionGuard {
  private static final Duration MAX_AGE = Duration.ofMinutes(5);
  private static final String PROJECT = "/v2/projects/:id";

  /** They take access away, which must be quick. */
  private static final Set<String> REVOCATIONS =
      Set.of("key.revoke", "token.revoke", "grant.revoke", "invite.revoke");

  private static final Set<String> GRANTS = Set.of("signer.trust", "key.create");

  /** By method and path. */
  static final Set<String> ROUTES =
      Stream.concat(
              Stream.of(
                  "POST /v2/passkeys/challenges",
                  "POST /v2/passkeys",
                  "DELETE /v2/passkeys/:passkey",
                  "POST /v2/provider/invitations",
                  "POST /v2/provider/vouchers",
                  "POST /v2/provider/backups",
                  "POST /v2/provider/projects/:id/quota",
                  "POST /v2/provider/projects/:id/credit",
                  "PUT /v2/provider/projects/:id/block",
                  "DELETE /v2/provider/projects/:id/block",
                  "DELETE " + PROJECT,
                  "POST " + PROJECT + "/allowances",
                  "POST " + PROJECT + "/grants",
                  "POST " + PROJECT + "/join",
                  "PUT " + PROJECT + "/admins/:key",
                  "DELETE " + PROJECT + "/admins/:key",
                  "DELETE " + PROJECT + "/agents/:agent",
                  "POST " + PROJECT + "/agents/:agent/exec",
                  "POST " + PROJECT + "/agents/:agent/exports",
                  "DELETE " + PROJECT + "/domains/:host",
                  "POST " + PROJECT + "/removed-data/restore",
                  "POST " + PROJECT + "/removed-data/purge"),
              Catalog.endpoints().stream()
                  .filter(endpoint -> isGuarded(endpoint.operation()))
                  .map(endpoint -> "POST " + endpoint.path(":id")))
          .collect(Collectors.toUnmodifiableSet());

  private final Clock clock;

  public RecentSignIn(Clock clock) {
    this.clock = clock;
  }

  private static boolean isGuarded(Operation operation) {
    return switch (operation.effect()) {
      case READS -> false;
      case WRITES -> !operation.forTokens() || GRANTS.contains(operation.name());
      case DESTROYS -> !REVOCATIONS.contains(operation.name());
    };
  }

  @Override
  public void requireAllowed(SessionCaller session, String route) {
    if (ROUTES.contains(route) && !clock.instant().isBefore(session.confirmedAt().plus(MAX_AGE))) {
      throw Problem.of(
          ProblemType.SIGN_IN_TOO_OLD,
          "This needs a sign-in from the last five minutes: sign in again, then repeat it");
    }
  }
}
