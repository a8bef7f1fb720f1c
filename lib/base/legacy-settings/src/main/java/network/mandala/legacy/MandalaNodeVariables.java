package network.mandala.legacy;

import java.net.URI;
import java.util.List;
import java.util.Locale;

/** The 22 variables of the Mandala Node. */
public final class MandalaNodeVariables {
  private static final int WINDOWS_PER_HOUR = 12;
  private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?";
  private static final String OLD_DATABASE =
      "The ledger has its own database. Give the old one to `mandala migrate mandala-node`.";
  private static final String OWN_CLUSTER =
      "`mandala server up` makes a cluster, and `mandala install` uses yours.";
  private static final Form<String> TOKEN = Form.text(1000);

  public static final Variable<Integer> MANDALA_NODE_PORT =
      Variable.of("MANDALA_NODE_PORT", Form.integer(1, 65535))
          .orElse("7777")
          .to("bridge.service.port");
  public static final Variable<URI> MANDALA_NODE_SERVER_BASEURL =
      Variable.of(
              "MANDALA_NODE_SERVER_BASEURL",
              Form.matching(
                      "an http or https URL without a path", "https?://[^\\s/?#:][^\\s/?#]*/*")
                  .map(text -> URI.create(text.replaceAll("/+$", ""))))
          .orElse("http://localhost:7777")
          .to("bridge.url", URI::toString);
  public static final Variable<String> MAINNET_PRIVATE_KEY =
      Variable.of("MAINNET_PRIVATE_KEY", Form.walletKey())
          .secret()
          .to("ledger.nodeKey.existingSecret")
          .note(
              "The identity stays. Coins stay in the old wallet's storage: spend them from there.");
  public static final Variable<String> TESTNET_PRIVATE_KEY =
      Variable.of("TESTNET_PRIVATE_KEY", TOKEN).secret().note("One key serves both networks.");
  public static final Variable<String> TAAL_API_KEY_MAIN =
      Variable.of("TAAL_API_KEY_MAIN", TOKEN)
          .secret()
          .to("bridge.payments.tokensSecret")
          .note("Payments also need `bridge.payments.main`.");
  public static final Variable<String> TAAL_API_KEY_TEST =
      Variable.of("TAAL_API_KEY_TEST", TOKEN)
          .secret()
          .to("bridge.payments.tokensSecret")
          .note("Payments also need `bridge.payments.test` and `testPayers`.");

  public static final Variable<String> MYSQL_DATABASE =
      Variable.of("MYSQL_DATABASE", Form.text(64)).orElse("mandala_db").note(OLD_DATABASE);
  public static final Variable<String> MYSQL_USER =
      Variable.of("MYSQL_USER", Form.text(64)).orElse("mandala_user").note(OLD_DATABASE);
  public static final Variable<String> MYSQL_PASSWORD =
      Variable.of("MYSQL_PASSWORD", TOKEN).secret().note(OLD_DATABASE);
  public static final Variable<String> K3S_TOKEN =
      Variable.of("K3S_TOKEN", TOKEN).secret().note(OWN_CLUSTER);
  public static final Variable<Boolean> INIT_K3S =
      Variable.of("INIT_K3S", Form.flag()).note(OWN_CLUSTER);

  public static final Variable<String> DOCKER_REGISTRY =
      Variable.of(
              "DOCKER_REGISTRY",
              Form.matching(
                  "a host, with an optional port and path",
                  "[A-Za-z0-9.-]{1,253}(:\\d{1,5})?(/[\\w./-]*)?"))
          .orElse("mandala-registry:5000")
          .to("registry.host")
          .note("The chart runs its own registry, behind an Ingress: only a public name is kept.");
  public static final Variable<String> PROJECT_DEPLOYMENT_DNS_NAME =
      Variable.of(
              "PROJECT_DEPLOYMENT_DNS_NAME",
              Form.matching(
                      "a DNS name of at most 160 characters, such as projects.example.com",
                      "(?=.{1,160}$)" + LABEL + "(\\." + LABEL + ")*")
                  .map(name -> name.toLowerCase(Locale.ROOT)))
          .orElse("localhost")
          .to("domain");
  public static final Variable<URI> PROMETHEUS_URL =
      Variable.of("PROMETHEUS_URL", Form.url())
          .orElse(
              "http://prometheus-kube-prometheus-stack-prometheus.monitoring.svc.cluster.local:9090")
          .to("billing.prometheus.url", URI::toString);

  public static final Variable<String> SENDGRID_API_KEY =
      Variable.of("SENDGRID_API_KEY", TOKEN)
          .secret()
          .to("billing.alerts.mail.passwordSecret")
          .note("Mail goes through SendGrid's SMTP server.");
  public static final Variable<String> SYSTEM_FROM_EMAIL =
      Variable.of("SYSTEM_FROM_EMAIL", email()).to("billing.alerts.mail.from");
  public static final Variable<String> CERT_ISSUANCE_EMAIL =
      Variable.of("CERT_ISSUANCE_EMAIL", email())
          .to("tls.acme.email")
          .note("Set `tls.acme.enabled` to accept the authority's terms.");

  public static final Variable<Long> CPU_RATE_PER_CORE_5MIN =
      hourly("CPU_RATE_PER_CORE_5MIN", "1000", "prices.cpu");
  public static final Variable<Long> MEM_RATE_PER_GB_5MIN =
      hourly("MEM_RATE_PER_GB_5MIN", "500", "prices.memory");
  public static final Variable<Long> DISK_RATE_PER_GB_5MIN =
      hourly("DISK_RATE_PER_GB_5MIN", "10", "prices.disk");
  public static final Variable<Long> NET_RATE_PER_GB_5MIN =
      Variable.of("NET_RATE_PER_GB_5MIN", Form.millisatoshis())
          .orElse("200")
          .to("prices.network")
          .note("Times 1,000: millisatoshis per GiB.");

  public static final Variable<String> LOG_LEVEL =
      Variable.of(
              "LOG_LEVEL", Form.oneOf("trace", "debug", "info", "warn", "error", "fatal", "silent"))
          .orElse("info")
          .to("logLevel", MandalaNodeVariables::logLevel)
          .note("`trace` becomes `debug`; `fatal` and `silent` become `error`.");

  /** The table, in the order of the manual. */
  public static final List<Variable<?>> ALL =
      List.of(
          MANDALA_NODE_PORT,
          MANDALA_NODE_SERVER_BASEURL,
          MAINNET_PRIVATE_KEY,
          TESTNET_PRIVATE_KEY,
          TAAL_API_KEY_MAIN,
          TAAL_API_KEY_TEST,
          MYSQL_DATABASE,
          MYSQL_USER,
          MYSQL_PASSWORD,
          K3S_TOKEN,
          INIT_K3S,
          DOCKER_REGISTRY,
          PROJECT_DEPLOYMENT_DNS_NAME,
          PROMETHEUS_URL,
          SENDGRID_API_KEY,
          SYSTEM_FROM_EMAIL,
          CERT_ISSUANCE_EMAIL,
          CPU_RATE_PER_CORE_5MIN,
          MEM_RATE_PER_GB_5MIN,
          DISK_RATE_PER_GB_5MIN,
          NET_RATE_PER_GB_5MIN,
          LOG_LEVEL);

  private MandalaNodeVariables() {}

  /** A rate in satoshis for five minutes, whose counterpart is in millisatoshis for an hour. */
  static Variable<Long> hourly(String name, String fallback, String price) {
    return Variable.of(name, Form.millisatoshis())
        .orElse(fallback)
        .to(price, MandalaNodeVariables::perHour)
        .note("Times 12,000: millisatoshis per hour.");
  }

  static long perHour(long millisatoshisPerWindow) {
    return millisatoshisPerWindow * WINDOWS_PER_HOUR;
  }

  private static Form<String> email() {
    return Form.matching("an email address", "(?=.{3,254}$)[^@\\s]+@[^@\\s]+");
  }

  private static String logLevel(String level) {
    return switch (level) {
      case "trace" -> "debug";
      case "fatal", "silent" -> "error";
      default -> level;
    };
  }
}
