package network.mandala.operator.agent.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import network.mandala.http.Json;

/**
 * Reads the Certificates that cert-manager makes for Ingresses. They are not cached, because a
 * watch would keep the operator from starting on a cluster that lacks cert-manager.
 */
record CertManagerReader(KubernetesClient client) {

  private static final ResourceDefinitionContext CERTIFICATES =
      new ResourceDefinitionContext.Builder()
          .withGroup("cert-manager.io")
          .withVersion("v1")
          .withKind("Certificate")
          .withPlural("certificates")
          .withNamespaced(true)
          .build();

  /** The Certificate of a host, which has the name of its Secret; a missing node without one. */
  JsonNode load(String namespace, List<Ingress> ingresses, String host) {
    var certificates = client.genericKubernetesResources(CERTIFICATES).inNamespace(namespace);
    return ingresses.stream()
        .flatMap(ingress -> ingress.getSpec().getTls().stream())
        .filter(tls -> tls.getHosts().contains(host))
        .findFirst()
        .map(IngressTLS::getSecretName)
        .map(name -> certificates.withName(name).get())
        .<JsonNode>map(Json.PLAIN::valueToTree)
        .orElse(MissingNode.getInstance());
  }
}
