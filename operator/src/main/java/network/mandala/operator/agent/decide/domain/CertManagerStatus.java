package network.mandala.operator.agent.decide.domain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import network.mandala.crds.agent.DomainCertificate;
import network.mandala.operator.agent.decide.observed.DomainDecision;

/** Translates a Certificate of cert-manager into the state of a routed domain's certificate. */
public final class CertManagerStatus {

  /** The schema of the status allows 1000 characters. */
  private static final int LONGEST_MESSAGE = 900;

  private CertManagerStatus() {}

  /** Adds the certificate's state to a domain. The certificate may be a missing node. */
  public static DomainDecision describe(DomainDecision decision, JsonNode certificate) {
    var status = certificate.path("status");
    boolean isReady = "True".equals(condition(status, "Ready").path("status").asText());
    var issuing = condition(status, "Issuing");
    boolean hasFailed = "Failed".equals(issuing.path("reason").asText());
    var waiting =
        certificate.isMissingNode()
            ? "cert-manager has not yet begun to issue the certificate."
            : "cert-manager is issuing the certificate. The domain must reach the provider on port 80.";
    var described =
        new DomainCertificate(
            isReady ? certificate.at("/spec/secretName").asText() : null,
            status.path("notAfter").textValue(),
            status.path("renewalTime").textValue(),
            hasFailed ? failure(issuing) : isReady ? null : waiting);
    boolean waits =
        !isReady
            && !hasFailed
            && !decision.isImplied()
            && AgentCertificates.WHILE_WAITING.compareTo(decision.recheck()) < 0;
    return new DomainDecision(
        decision.status().with(described),
        decision.routing(),
        hasFailed,
        false,
        decision.overdue(),
        waits ? AgentCertificates.WHILE_WAITING : decision.recheck());
  }

  private static String failure(JsonNode issuing) {
    var message = issuing.path("message").asText();
    return message.substring(0, Math.min(message.length(), LONGEST_MESSAGE)) + ".";
  }

  private static JsonNode condition(JsonNode status, String type) {
    return status
        .path("conditions")
        .valueStream()
        .filter(condition -> type.equals(condition.path("type").asText()))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }
}
