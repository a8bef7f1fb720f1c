package network.mandala.admin.doctor;

/** The remedies that several checks give. */
final class Remedies {
  static final String MORE_TIME =
      "Run it again with a longer --timeout, and meanwhile read kubectl get events -A.";
  static final String API_SERVER = "Check that the API server is healthy and reachable from here.";
  static final String LEDGER =
      "Check the ledger's MySQL, and that it is reachable from here. If only the cluster reaches it, use helm test.";
  static final String TENANT_DNS =
      "Set network.dns to the cluster's DNS pods, or network.dns.cidrs for NodeLocal DNSCache, and check that those pods answer.";
  static final String POLICIES =
      "Admit no tenants until the network enforces NetworkPolicies: turn on your CNI's support, or use Cilium or Calico (docs/providers/clusters.md).";
  static final String PUBLIC_DNS =
      "Point the DNS records of the domain and of *.DOMAIN at the ingress controller or Gateway.";
  static final String CERTIFICATE =
      "Give the host a certificate that clients trust (docs/providers/ingress.md#certificates). For a private CA, set trust.bundle, let the nodes trust it, and run this with --trust-bundle.";

  private Remedies() {}
}
