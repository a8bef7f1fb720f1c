package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLSBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.certificate.CertificateSecret;
import network.mandala.operator.reconcile.Hashes;

/**
 * The Ingress of an agent or of its frontend.
 *
 * @param secrets the agent's Secrets, which include its certificates
 */
public record AgentIngress(AgentNames agent, AgentSettings settings, List<Secret> secrets) {

  public Ingress desired(String name, String service, List<String> hosts) {

    var ingress =
        new IngressBuilder()
            .withMetadata(agent.metadata(name))
            .editMetadata()
            .withAnnotations(new TreeMap<>(settings.ingress().annotations()))
            .endMetadata()
            .withNewSpec()
            .withRules(hosts.stream().map(host -> rule(service, host)).toList())
            .endSpec();
    if (!settings.ingress().className().isEmpty()) {
      ingress.editSpec().withIngressClassName(settings.ingress().className()).endSpec();
    }
    var tls =
        hosts.stream()
            .collect(Collectors.groupingBy(agent::byId, LinkedHashMap::new, Collectors.toList()))
            .entrySet()
            .stream()
            .flatMap(same -> tls(name, same.getKey(), same.getValue()).stream())
            .toList();
    if (!tls.isEmpty()) {
      ingress.editSpec().withTls(tls).endSpec();
    }
    return ingress.build();
  }

  /**
   * One certificate per host, so that one misconfigured domain does not block the others. Without a
   * Secret the ingress controller uses its default certificate.
   *
   * @param covered the host at each of the project's addresses. They share the certificate, because
   *     authorities limit how many a domain gets.
   */
  private Optional<IngressTLS> tls(String name, String host, List<String> covered) {
    boolean own = host.endsWith("." + settings.domain());
    var secret =
        settings.ingress().certManager()
            ? Optional.of(
                name
                    + (own && host.startsWith(name + ".")
                        ? "-tls"
                        : "-tls-" + Hashes.hex(host, 12)))
            : own || !settings.acme()
                ? Optional.<String>empty()
                : CertificateSecret.find(secrets, host).map(CertificateSecret.Facts::secret);
    boolean https = settings.url().scheme().equals("https");
    return https || (!own && secret.isPresent())
        ? Optional.of(
            new IngressTLSBuilder()
                .withHosts(covered.stream().sorted().toList())
                .withSecretName(secret.orElse(null))
                .build())
        : Optional.empty();
  }

  private IngressRule rule(String service, String host) {
    return new IngressRuleBuilder()
        .withHost(host)
        .withNewHttp()
        .addNewPath()
        .withPath("/")
        .withPathType("Prefix")
        .withNewBackend()
        .withNewService()
        .withName(service)
        .withNewPort()
        .withName(AgentService.HTTP)
        .endPort()
        .endService()
        .endBackend()
        .endPath()
        .endHttp()
        .build();
  }
}
