package network.mandala.admin.migrate;

import static network.mandala.legacy.MandalaNodeVariables.CERT_ISSUANCE_EMAIL;
import static network.mandala.legacy.MandalaNodeVariables.DOCKER_REGISTRY;
import static network.mandala.legacy.MandalaNodeVariables.MAINNET_PRIVATE_KEY;
import static network.mandala.legacy.MandalaNodeVariables.MANDALA_NODE_SERVER_BASEURL;
import static network.mandala.legacy.MandalaNodeVariables.PROJECT_DEPLOYMENT_DNS_NAME;
import static network.mandala.legacy.MandalaNodeVariables.PROMETHEUS_URL;
import static network.mandala.legacy.MandalaNodeVariables.SENDGRID_API_KEY;
import static network.mandala.legacy.MandalaNodeVariables.SYSTEM_FROM_EMAIL;
import static network.mandala.legacy.MandalaNodeVariables.TAAL_API_KEY_MAIN;
import static network.mandala.legacy.MandalaNodeVariables.TAAL_API_KEY_TEST;

import java.util.Map;
import network.mandala.domain.HostName;
import network.mandala.legacy.LegacySettings;

/** The values for a Mandala Node that do not follow from one variable alone. Pure. */
final class MandalaNodeValues {
  private MandalaNodeValues() {}

  static void addTo(ValuesBuilder values, LegacySettings settings) {
    values.carry(PROJECT_DEPLOYMENT_DNS_NAME);
    values.ingress("bridge", MANDALA_NODE_SERVER_BASEURL);
    if (HostName.normalise(settings.get(DOCKER_REGISTRY)).isEmpty()) {
      values.leaveOut(DOCKER_REGISTRY, DOCKER_REGISTRY.note());
    }
    payments(values, settings);
    mail(values, settings);
    values.check(
        settings.isSet(PROMETHEUS_URL)
            ? "kube-prometheus-stack needs other selectors in billing.prometheus"
                + " (docs/providers/billing.md)."
            : "Usage is charged only once billing.prometheus.url is set.");
    if (settings.isSet(CERT_ISSUANCE_EMAIL)) {
      values.check(CERT_ISSUANCE_EMAIL + ": " + CERT_ISSUANCE_EMAIL.note());
    }
  }

  private static void payments(ValuesBuilder values, LegacySettings settings) {
    if (settings.isSet(MAINNET_PRIVATE_KEY)) {
      values.secret("mandala-imported-node-key", Map.of("key", MAINNET_PRIVATE_KEY));
      values.check(MAINNET_PRIVATE_KEY + ": " + MAINNET_PRIVATE_KEY.note());
      values.check(
          "ledger.nodeKey is for a new installation. Remove it if yours has taken payments.");
    }
    if (settings.isSet(TAAL_API_KEY_MAIN) || settings.isSet(TAAL_API_KEY_TEST)) {
      values.secret(
          "mandala-payments",
          Map.of("main-arc", TAAL_API_KEY_MAIN, "test-arc", TAAL_API_KEY_TEST),
          "main-headers",
          "test-headers");
    }
    // Whoever supplies block headers can fake a payment, so no source is chosen for the provider.
    values.check(
        "Tenants can pay only once bridge.payments.main has arcUrl and headersUrl"
            + " (docs/providers/payments.md).");
  }

  private static void mail(ValuesBuilder values, LegacySettings settings) {
    if (!settings.isSet(SYSTEM_FROM_EMAIL)) {
      values.leaveOut(SENDGRID_API_KEY, "No mail is sent without SYSTEM_FROM_EMAIL.");
    } else if (settings.isSet(SENDGRID_API_KEY)) {
      values.secret("mandala-mail", Map.of("password", SENDGRID_API_KEY));
      values.put("billing.alerts.mail.host", "smtp.sendgrid.net");
      values.put("billing.alerts.mail.user", "apikey");
    }
  }
}
