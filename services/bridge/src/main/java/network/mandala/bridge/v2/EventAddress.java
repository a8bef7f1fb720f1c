package network.mandala.bridge.v2;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mandala.bridge.deploy.ReleaseRequest;
import network.mandala.bridge.session.SignedTokens;

/** Signed, expiring URLs for a deployment's events. Browsers cannot sign a stream's request. */
final class EventAddress {
  private static final Duration LIFE = Duration.ofHours(1);

  private final SignedTokens signedTokens;
  private final Clock clock;

  EventAddress(SignedTokens signedTokens, Clock clock) {
    this.signedTokens = signedTokens;
    this.clock = clock;
  }

  /** A relative URL. */
  String of(ReleaseRequest deployment) {
    var until = clock.instant().plus(LIFE).getEpochSecond();
    return "/v2/projects/%s/deployments/%s/events?token=%s"
        .formatted(
            deployment.project(),
            deployment.id(),
            signedTokens.seal(
                purpose(deployment.project(), deployment.id()), String.valueOf(until)));
  }

  /** Whether the token is valid for this deployment. */
  boolean isOurs(String project, String deployment, String token) {
    Optional<String> until = signedTokens.open(purpose(project, deployment), token);
    return until.isPresent()
        && clock.instant().isBefore(Instant.ofEpochSecond(Long.parseLong(until.get())));
  }

  private static String purpose(String project, String deployment) {
    return "events " + project + " " + deployment;
  }
}
