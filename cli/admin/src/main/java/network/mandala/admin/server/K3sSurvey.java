package network.mandala.admin.server;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.http.Json;

/**
 * What decides whether a K3s cluster can become a server, and with which values.
 *
 * @param node this machine's label kubernetes.io/hostname; empty if it is no node
 * @param podRanges of that node
 * @param traefikValues of the HelmChartConfig; empty if it has none
 * @param hasMandala whether the operator is installed
 */
record K3sSurvey(
    String version,
    String node,
    List<String> podRanges,
    boolean hasTraefik,
    String traefikValues,
    boolean hasMandala) {

  private static final String HOSTNAME = "kubernetes.io/hostname";
  private static final String HELM = "/apis/helm.cattle.io/v1/namespaces/kube-system/";

  private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,3})\\b");

  /** The first with user namespaces for builds. It also has Traefik 3 and kubelet.conf.d. */
  private static final int OLDEST_MINOR = 33;

  /** Their values' paths. Only this node has Mandala's images without a login to the registry. */
  private static final List<String> OWN_PODS =
      List.of(
          "operator",
          "activator",
          "billing",
          "bridge",
          "gateway",
          "network",
          "backup",
          "registry",
          "prometheus",
          "ledger.database");

  /**
   * @param own the addresses of this machine
   */
  static K3sSurvey observe(KubernetesClient client, Set<InetAddress> own) {
    var node =
        client.nodes().list().getItems().stream()
            .filter(found -> hasAddress(found, own))
            .findFirst();
    var operator =
        client.apps().deployments().inNamespace("mandala-system").withName("mandala-operator");
    return new K3sSurvey(
        client.getKubernetesVersion().getGitVersion(),
        node.map(found -> found.getMetadata().getLabels().get(HOSTNAME)).orElse(""),
        node.map(found -> found.getSpec().getPodCIDRs()).orElse(List.of()),
        client.raw(HELM + "helmcharts/traefik") != null,
        valuesIn(client.raw(HELM + "helmchartconfigs/traefik")),
        operator.get() != null);
  }

  /** Why it cannot be a server with these settings. Pure. */
  List<String> obstacles(ServerSettings settings, ServerSettings kept) {
    var obstacles = new ArrayList<String>();
    var minor = VERSION.matcher(version);
    if (minor.lookingAt() && Integer.parseInt(minor.group(1)) < OLDEST_MINOR) {
      obstacles.add(
          "K3s %s is too old: upgrade it to 1.%d or later".formatted(version, OLDEST_MINOR));
    }
    if (node.isEmpty()) {
      obstacles.add(
          "no node has an address of this machine: wait until k3s kubectl get nodes lists it");
    }
    if (!hasTraefik) {
      obstacles.add(
          "K3s has no Traefik: start it without --disable=traefik, or use mandala install");
    }
    if (!traefikValues.isBlank() && !traefikValues.contains(ObjectAnnotations.SETTINGS)) {
      obstacles.add(
          "the HelmChartConfig traefik in kube-system has values of yours: move them from spec.valuesContent to spec.valuesSecrets, or use mandala install");
    }
    if (hasMandala && kept.equals(ServerSettings.NONE)) {
      obstacles.add(
          "this cluster has a Mandala that is no server's, whose values would be lost: upgrade it with mandala install or Helm");
    }
    if (!settings.acmeCa().isEmpty() || settings.acmeDirectory().contains("//acme-staging")) {
      obstacles.add(
          "nodes and builds pull from registry.%s, and trust no private or staging authority: leave out --acme-ca, and use --acme-directory %s"
              .formatted(settings.domain(), ServerSettings.LETS_ENCRYPT));
    }
    return obstacles;
  }

  /** By dotted path. Pure. */
  Map<String, Object> chartValues() {
    var values = new HashMap<String, Object>();
    OWN_PODS.forEach(path -> values.put(path + ".nodeSelector", Map.of(HOSTNAME, node)));
    // Traefik's pod has one of these addresses. Network policies keep tenants' pods from the
    // bridge.
    values.put("bridge.http.trustedProxies", podRanges);
    return values;
  }

  private static boolean hasAddress(Node node, Set<InetAddress> own) {
    return node.getStatus().getAddresses().stream()
        .filter(address -> address.getType().equals("InternalIP"))
        .anyMatch(address -> own.contains(InetAddress.ofLiteral(address.getAddress())));
  }

  private static String valuesIn(String config) {
    try {
      return config == null ? "" : Json.PLAIN.readTree(config).at("/spec/valuesContent").asText("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
