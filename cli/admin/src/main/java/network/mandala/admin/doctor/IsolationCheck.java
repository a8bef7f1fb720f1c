package network.mandala.admin.doctor;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.agent.Visibility;

/**
 * An agent must reach its own project, and neither another project nor the token service. Each of
 * the two is closed in one direction only, so both directions are proved.
 *
 * @param namespace the installation's
 */
record IsolationCheck(
    KubernetesClient client, String namespace, Tenant tenant, Tenant neighbor, Waiter waiter) {
  static final String PROBE = "probe";
  private static final String PEER = "peer";

  String run() {
    client.resource(egressToNeighbor()).create();
    tenant.pushServer(PROBE, Visibility.PRIVATE);
    tenant.pushServer(PEER, Visibility.PRIVATE);
    neighbor.pushServer(PEER, Visibility.PRIVATE);
    waiter.await(() -> tenant.readiness(PROBE));
    waiter.await(() -> tenant.readiness(PEER));
    waiter.await(() -> neighbor.readiness(PEER));
    var action =
        List.of(
            "reach",
            "%s.%s.svc:80".formatted(PEER, tenant.namespace()),
            "%s.%s.svc:80".formatted(PEER, neighbor.namespace()),
            "mandala-token.%s.svc:8082".formatted(namespace));
    return waiter.await(
        () ->
            new Probe(tenant.project(), PROBE)
                .run(
                    action,
                    seen -> {
                      var results = seen.path("results");
                      return judge(
                          results.path(0).asText(),
                          results.path(1).asText(),
                          results.path(2).asText());
                    }));
  }

  /** Each is open, blocked or unresolved. */
  static Verdict judge(String ownProject, String otherProject, String tokenService) {
    var directions = new ArrayList<String>();
    if (otherProject.equals("open")) {
      directions.add("ingress (an agent reached another project)");
    }
    if (tokenService.equals("open")) {
      directions.add("egress (an agent reached Service mandala-token)");
    }
    if (!directions.isEmpty()) {
      return new Pending(
          "NetworkPolicies are not enforced for %s, so tenants are not isolated."
              .formatted(String.join(" and ", directions)),
          "Admit no tenants until the network enforces them: turn on your CNI's NetworkPolicy support, or use Cilium or Calico (docs/providers/clusters.md).",
          Verdict.BRIEFLY);
    }
    if (List.of(ownProject, otherProject, tokenService).contains("unresolved")) {
      return new Pending(
          "DNS fails in tenants' pods, so isolation is not proved.",
          Remedies.TENANT_DNS,
          Verdict.BRIEFLY);
    }
    return ownProject.equals("open")
        ? new Passed("DNS works, and NetworkPolicies are enforced for ingress and egress")
        : new Pending(
            "An agent cannot reach another of its own project, so isolation is not proved.",
            "Check that the network connects pods and Services across nodes.",
            Verdict.BRIEFLY);
  }

  /** Leaves only the neighbor's ingress policy between the two. */
  private NetworkPolicy egressToNeighbor() {
    return new NetworkPolicyBuilder()
        .withNewMetadata()
        .withNamespace(tenant.namespace())
        .withName("doctor")
        .endMetadata()
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(Map.of(PodLabels.AGENT, PROBE))
        .endPodSelector()
        .withPolicyTypes("Egress")
        .addNewEgress()
        .addNewTo()
        .withNewNamespaceSelector()
        .withMatchLabels(Map.of("kubernetes.io/metadata.name", neighbor.namespace()))
        .endNamespaceSelector()
        .endTo()
        .endEgress()
        .endSpec()
        .build();
  }
}
