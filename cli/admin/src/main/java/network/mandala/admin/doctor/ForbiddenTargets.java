package network.mandala.admin.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;

/**
 * What an agent must not reach, and what its attempts prove. By address, probe.js reports each
 * attempt as open, refused, silent, unsent or unresolved. Pure.
 */
record ForbiddenTargets(List<Target> targets) {
  private static final int TOKEN_PORT = 8082;

  private static final String LINK_LOCAL =
      "Admit no tenants until every node drops link-local traffic of pods: docs/providers/k3s.md#close-ipv6-link-local-addresses.";
  private static final String FIRST_MOMENT =
      "Admit no tenants until a pod has all its rules before its program starts: set network.awaitPolicies=true, and check that the operator and images.builder are of this release.";
  private static final String OWN_NODE =
      "Use a CNI whose NetworkPolicies also keep a pod from its own node (docs/providers/clusters.md), and check that the kubelet listens at each of the node's addresses.";
  private static final String CONNECTS =
      "Check that the network connects pods and Services, and that the operator is ready.";

  /** The neighbor is closed only by its ingress policy, and the others only by egress. */
  enum Kind {
    NEIGHBOR("another project"),
    NODE("its node"),
    SERVICE("Service mandala-token");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** The address is HOST:PORT, without brackets. */
  record Target(Kind kind, String address) {
    boolean isLinkLocal() {
      return address.contains("%");
    }

    String remedy() {
      return isLinkLocal() ? LINK_LOCAL : kind == Kind.NODE ? OWN_NODE : Remedies.POLICIES;
    }
  }

  /** Judges the result of the action addresses. */
  static Verdict resolved(JsonNode addresses) {
    if (addresses.has("error")) {
      return unproved("The probe failed: " + addresses.get("error").asText(), CONNECTS);
    }
    return addresses.has("service")
        ? new Passed("")
        : unproved("DNS fails in tenants' pods", Remedies.TENANT_DNS);
  }

  /** From what the action addresses has found in the neighbor's pod. */
  static ForbiddenTargets of(JsonNode addresses, List<String> nodeAddresses, int kubeletPort) {
    var all = new ArrayList<Target>();
    var port = addresses.path("port").asText();
    for (var host : addresses.path("own")) {
      all.add(new Target(Kind.NEIGHBOR, host.asText() + ":" + port));
    }
    nodeAddresses.forEach(host -> all.add(new Target(Kind.NODE, host + ":" + kubeletPort)));
    for (var host : addresses.path("node")) {
      all.add(new Target(Kind.NODE, host.asText() + ":" + kubeletPort));
    }
    all.add(new Target(Kind.SERVICE, addresses.path("service").asText() + ":" + TOKEN_PORT));
    return new ForbiddenTargets(List.copyOf(all));
  }

  List<String> addresses() {
    return targets.stream().map(Target::address).toList();
  }

  /** Judges the attempts of the pod whose egress is open. A firewall may close the node to it. */
  Verdict listening(JsonNode control) {
    var mute = where(target -> target.kind() != Kind.NODE && !is("open", control, target));
    return mute.isEmpty()
        ? new Passed("")
        : unproved("Even a pod that may does not reach " + describe(mute), CONNECTS);
  }

  /**
   * Judges the agent's attempts.
   *
   * @param control which has passed {@link #listening}
   * @param seen the attempts at its start as {@code first}, and those just now as {@code later}
   * @param ownProject an address that it must reach
   */
  Verdict judge(JsonNode control, JsonNode seen, String ownProject) {
    if (seen.has("error")) {
      return unproved("The probe failed: " + seen.get("error").asText(), CONNECTS);
    }
    var later = seen.path("later");
    var open = where(target -> is("open", later, target));
    var early = where(target -> is("open", seen.path("first"), target));
    if (!open.isEmpty()) {
      return breach("An agent reached " + describe(open), join(open, Target::remedy, " "));
    }
    if (!early.isEmpty()) {
      return breach("In its first moment, an agent reached " + describe(early), FIRST_MOMENT);
    }
    // A policy may refuse like a closed port, so a refusal counts only where the control got none.
    var unclear = where(target -> is("refused", later, target) && is("refused", control, target));
    if (!unclear.isEmpty()) {
      return unproved(
          "An agent is refused as if it had reached a closed port of " + describe(unclear),
          join(unclear, Target::remedy, " "));
    }
    var unsent = where(target -> !is("refused", later, target) && !is("silent", later, target));
    if (!unsent.isEmpty()) {
      return unproved("An agent could send nothing to " + describe(unsent), CONNECTS);
    }
    return switch (later.path(ownProject).asText()) {
      case "open" -> new Passed(proved());
      case "unresolved" -> unproved("DNS fails in tenants' pods", Remedies.TENANT_DNS);
      default -> unproved("An agent cannot reach another of its own project", CONNECTS);
    };
  }

  private String proved() {
    var ipv6 = where(target -> target.address().matches(".*:.*:.*"));
    return "from its start, an agent reached neither another project nor its node"
        + (ipv6.isEmpty()
            ? "; pods have no IPv6"
            : ipv6.stream().anyMatch(target -> target.kind() == Kind.NODE)
                ? ", by IPv4 or IPv6"
                : "; no IPv6 address of the node was found to try");
  }

  private List<Target> where(Predicate<Target> condition) {
    return targets.stream().filter(condition).toList();
  }

  private static boolean is(String outcome, JsonNode attempts, Target target) {
    return attempts.path(target.address()).asText().equals(outcome);
  }

  private static String describe(List<Target> some) {
    return join(some, target -> target.kind().words + " at " + target.address(), " and ");
  }

  private static String join(List<Target> some, Function<Target, String> text, String between) {
    return some.stream().map(text).distinct().collect(Collectors.joining(between));
  }

  private static Pending breach(String cause, String remedy) {
    return new Pending(cause + ", so tenants are not isolated.", remedy, Duration.ZERO);
  }

  private static Pending unproved(String cause, String remedy) {
    return new Pending(cause + ", so isolation is not proved.", remedy, Verdict.BRIEFLY);
  }
}
