package network.mandala.admin.doctor;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import javax.net.ssl.SSLContext;
import network.mandala.admin.doctor.UrlRequest.Answer;
import network.mandala.admin.doctor.UrlRequest.Outcome;
import network.mandala.admin.doctor.UrlRequest.TlsFailed;
import network.mandala.admin.doctor.UrlRequest.Unreachable;
import network.mandala.admin.doctor.UrlRequest.Unresolved;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.crds.agent.Visibility;

/** The checks from a visitor's side. They share the run's only public agent. */
record UrlChecks(Installation installation, Tenant tenant, Waiter waiter) {
  private static final String AGENT = "web";

  /** For a cloud's load balancer to learn a route, or an authority to issue a certificate. */
  private static final Duration NEW_HOST = Duration.ofMinutes(3);

  String route() {
    var url = agentUrl();
    var trust = UrlRequest.trustingAll();
    return waiter.await(() -> routed(url, UrlRequest.get(url, trust)));
  }

  String certificates(SSLContext trust) {
    var hosts = new ArrayList<String>();
    for (var url : installation.ownHttpsUrls().toList()) {
      hosts.add(waiter.await(() -> certified(url, UrlRequest.get(url, trust), Verdict.BRIEFLY)));
    }
    if (installation.certifiesNewAgents()) {
      var url = agentUrl();
      hosts.add(waiter.await(() -> certified(url, UrlRequest.get(url, trust), NEW_HOST)));
    }
    return "trusted for "
        + String.join(", ", hosts)
        + (installation.servesHttps() && !installation.certifiesNewAgents()
            ? "; not tried for agents, whose certificates you add for each project"
            : "");
  }

  private String agentUrl() {
    tenant.pushServer(AGENT, Visibility.PUBLIC);
    waiter.await(() -> tenant.readiness(AGENT));
    return tenant.status(AGENT).url();
  }

  static Verdict routed(String url, Outcome outcome) {
    return switch (outcome) {
      case Answer(var _, var body) when body.equals(Sources.GREETING) ->
          new Passed(url + " answered");
      case Answer(var status, var _) ->
          new Pending(
              "%s answers %d, but not from the agent.".formatted(url, status),
              status >= 500
                  ? "The controller cannot reach the pod. Set ingress.namespace to where its pods run, or network.loadBalancerCidrs."
                  : "No controller serves the route. Check ingress.className or ingress.gateway, url.scheme, and where the DNS record points.",
              NEW_HOST);
      case TlsFailed(var why) -> tlsFailed(url, why, NEW_HOST);
      case Unresolved() -> unresolved(url);
      case Unreachable(var why) -> unreachable(url, why, NEW_HOST);
    };
  }

  /** Passes with the host. */
  static Verdict certified(String url, Outcome outcome, Duration patience) {
    return switch (outcome) {
      case Answer _ -> new Passed(URI.create(url).getHost());
      case TlsFailed(var why) -> tlsFailed(url, why, patience);
      case Unresolved() -> unresolved(url);
      case Unreachable(var why) -> unreachable(url, why, patience);
    };
  }

  private static Pending tlsFailed(String url, String why, Duration patience) {
    return new Pending("TLS fails at %s: %s".formatted(url, why), Remedies.CERTIFICATE, patience);
  }

  private static Pending unresolved(String url) {
    return new Pending(
        "DNS does not know %s.".formatted(URI.create(url).getHost()),
        Remedies.PUBLIC_DNS,
        Verdict.BRIEFLY);
  }

  private static Pending unreachable(String url, String why, Duration patience) {
    return new Pending(
        "%s is not reachable from here (%s).".formatted(url, why),
        "Check where the DNS record points, firewalls and url.port. Some networks do not let pods reach their own load balancer: run mandala doctor from outside.",
        patience);
  }
}
