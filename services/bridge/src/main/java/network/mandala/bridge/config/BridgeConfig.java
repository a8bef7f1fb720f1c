package network.mandala.bridge.config;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.bridge.access.AccessSettings;
import network.mandala.bridge.console.ConsoleSettings;
import network.mandala.bridge.exec.ExecSettings;
import network.mandala.bridge.info.OfferSettings;
import network.mandala.bridge.info.PublicFacts;
import network.mandala.bridge.limit.LimitSettings;
import network.mandala.bridge.limit.Rate;
import network.mandala.bridge.model.ModelSettings;
import network.mandala.bridge.project.SignUpSettings;
import network.mandala.bridge.schedule.ScheduleSettings;
import network.mandala.bridge.template.TemplateRepository;
import network.mandala.bridge.upload.UploadSettings;
import network.mandala.registry.artifact.Limits;
import network.mandala.runtime.config.ConfigProblems;
import network.mandala.runtime.config.ConfigReader;
import network.mandala.runtime.http.HttpSettings;
import network.mandala.wallet.lightning.LightningSettings;
import network.mandala.wallet.payment.PaymentSettings;
import network.mandala.wallet.spend.WalletSettings;

/**
 * The bridge's configuration.
 *
 * @param url the public URL, without a trailing slash
 * @param sessionLength also how long requests stay in the replay cache
 * @param uploadUrlLife how long a deployment takes an upload
 * @param auditKeep audit log retention
 * @param mostFreeProjects unfunded projects per identity; 0 is unlimited
 * @param freeBalance satoshis up to which a project counts as unfunded
 * @param templates null if the provider has none of its own
 * @param dns for domain verification
 */
public record BridgeConfig(
    URI url,
    Set<String> providerKeys,
    Set<String> refusedKeys,
    List<String> ownProjects,
    HttpSettings http,
    Duration sessionLength,
    Duration uploadUrlLife,
    UploadSettings upload,
    ExecSettings exec,
    ScheduleSettings exports,
    int healthPort,
    LimitSettings limits,
    Duration auditKeep,
    int mostFreeProjects,
    long freeBalance,
    SignUpSettings signUp,
    PublicFacts facts,
    ConsoleSettings console,
    AccessSettings access,
    int callShareBasisPoints,
    OfferSettings offer,
    ModelSettings models,
    TemplateRepository templates,
    Dns dns,
    PaymentSettings payments,
    WalletSettings wallet,
    LightningSettings lightning,
    Secrets secrets) {

  /** The configuration's place in a container. */
  public static final Path FILE = Path.of("/etc/mandala/bridge.yaml");

  private static final int MEBIBYTE = 1 << 20;

  /**
   * Name servers.
   *
   * @param servers empty: those of the system
   * @param timeout of one question
   */
  public record Dns(List<InetSocketAddress> servers, Duration timeout) {}

  /**
   * Where the secrets are.
   *
   * @param ledger folder with the files url, user and password
   * @param nodeKey file with the installation's identity key
   * @param sessionKeys file with a line of 64 hexadecimal digits for each key, the newest first
   */
  public record Secrets(Path ledger, int connections, Path nodeKey, Path sessionKeys) {}

  /**
   * Reads the file and the environment.
   *
   * @throws ConfigProblems when anything is missing, wrong or unknown
   * @throws IOException when the file cannot be read
   */
  public static BridgeConfig load(Path file, Map<String, String> environment) throws IOException {
    var in = new ConfigReader(Files.readString(file), environment);
    var config = read(in);
    in.require(
        !config.payments().playMoney() || config.isLocal(),
        "payments.playMoney: is only for a local cluster, whose domain and url are localhost");
    in.failIfAnyProblem();
    return config;
  }

  private boolean isLocal() {
    return facts.domain().equals("localhost") && ("." + url.getHost()).endsWith(".localhost");
  }

  static BridgeConfig read(ConfigReader in) {
    return new BridgeConfig(
        in.uri(
            "url",
            "http://localhost:7777",
            "public URL of the bridge, without a trailing slash; upload URLs start with it"),
        Set.copyOf(in.texts("providerKeys", "identity keys that may call /v2/provider")),
        Set.copyOf(in.texts("refusedKeys", "identity keys whose requests and tokens are refused")),
        in.texts("ownProjects", "the provider's own projects, whose charges are no income"),
        readHttp(in),
        in.duration(
            "session.length",
            Duration.ofMinutes(15),
            "session lifetime; requests stay in the replay cache as long"),
        in.duration("upload.urlLife", Duration.ofHours(2), "how long an upload URL is valid"),
        readUpload(in),
        readExec(in),
        ScheduleSettings.read(in),
        in.intBetween("health.port", 0, 65535, 8081, "port for health checks and metrics"),
        new LimitSettings(
            rate(in, "identity", 100, 500, "calls per identity"),
            rate(in, "address", 500, 2000, "calls per address"),
            rate(in, "handshake", 20, 100, "handshakes per address")),
        in.duration("audit.keep", Duration.ofDays(400), "audit log retention"),
        in.intBetween(
            "project.mostFree",
            0,
            1_000_000,
            10,
            "maximum unfunded projects per identity; 0 is unlimited"),
        in.longBetween(
            "project.freeBalance",
            0,
            1L << 50,
            0,
            "balance in satoshis up to which a project counts as unfunded; set it to the "
                + "welcome credit"),
        SignUpSettings.read(in),
        PublicFacts.read(in),
        ConsoleSettings.read(in, rate(in, "session", 200, 1000, "console calls per identity")),
        AccessSettings.read(in),
        in.intBetween("calls.shareBasisPoints", 0, 10_000, 1000, "provider's share of paid calls"),
        OfferSettings.read(in),
        ModelSettings.read(in),
        TemplateRepository.read(in).orElse(null),
        new Dns(
            in.nameServers("domains.dns.servers", "name servers for domain verification"),
            in.duration("domains.dns.timeout", Duration.ofSeconds(3), "DNS query timeout")),
        PaymentsSection.read(in),
        WalletSection.read(in),
        LightningSection.read(in),
        new Secrets(
            Path.of(
                in.text(
                    "ledger.folder",
                    "/etc/mandala/ledger",
                    "directory with the files url, user and password for the ledger's database")),
            in.intBetween("ledger.connections", 1, 100, 10, "maximum database connections"),
            Path.of(
                in.text(
                    "nodeKeyFile",
                    "/etc/mandala/node-key/key",
                    "file with the installation's identity key, 64 hexadecimal digits")),
            Path.of(
                in.text(
                    "session.keysFile",
                    "/etc/mandala/session-keys/keys",
                    "file with the session signing keys, newest first; 64 hexadecimal digits per "
                        + "line"))));
  }

  private static UploadSettings readUpload(ConfigReader in) {
    return new UploadSettings(
        Path.of(
            in.text(
                "upload.folder",
                "/tmp/uploads",
                "temporary directory for uploads; leftovers are removed at startup")),
        (long) MEBIBYTE
            * in.intBetween(
                "upload.mostMebibytes",
                1,
                4096,
                256,
                "maximum compressed size of an upload, in MiB"),
        in.intBetween("upload.atOnce", 1, 100, 4, "maximum concurrent uploads"),
        in.duration("upload.time", Duration.ofHours(2), "upload timeout"),
        Limits.DEFAULT.with(
            (long) MEBIBYTE
                * in.intBetween(
                    "upload.mostUnpackedMebibytes",
                    1,
                    16384,
                    (int) (Limits.DEFAULT.expandedBytes() / MEBIBYTE),
                    "maximum unpacked size of an upload, in MiB; the builder has its own limit"),
            in.intBetween(
                "upload.mostFiles",
                1,
                1_000_000,
                Limits.DEFAULT.files(),
                "maximum files in an upload; the builder has its own limit")));
  }

  private static ExecSettings readExec(ConfigReader in) {
    return new ExecSettings(
        in.duration("exec.time", Duration.ofHours(1), "timeout for a command in an agent"),
        in.intBetween("exec.atOnce", 1, 1000, 50, "maximum concurrent commands per replica"),
        in.intBetween(
            "exec.atOnceInProject",
            1,
            1000,
            10,
            "maximum concurrent commands per project and replica"),
        (long) MEBIBYTE
            * in.intBetween(
                "exec.mostMebibytes", 1, 1 << 20, 1024, "maximum output of a command, in MiB"));
  }

  private static Rate rate(ConfigReader in, String whose, int perSecond, int burst, String what) {
    return new Rate(
        in.intBetween(
            "limit." + whose + ".perSecond",
            0,
            1_000_000,
            perSecond,
            what + " per second on each replica; 0 is unlimited"),
        in.intBetween("limit." + whose + ".burst", 1, 1_000_000, burst, what + " in a burst"));
  }

  private static HttpSettings readHttp(ConfigReader in) {
    var standard = HttpSettings.standard("0.0.0.0", 0);
    return new HttpSettings(
        in.text("http.host", standard.host(), "address to listen on"),
        in.intBetween("http.port", 0, 65535, 7777, "port to listen on"),
        in.intBetween(
            "http.mostHeaderBytes",
            16 << 10,
            8 * MEBIBYTE,
            MEBIBYTE + standard.mostHeaderBytes(),
            "maximum size of a request's headers, which carry payments"),
        in.intBetween(
            "http.mostBodyBytes",
            1024,
            64 * MEBIBYTE,
            MEBIBYTE,
            "maximum size of a request body, except uploads"),
        in.intBetween("http.mostConnections", 1, 100_000, 4096, "maximum open connections"),
        in.duration(
            "http.readTimeout",
            standard.readTimeout(),
            "longest silence while a request body is read"),
        in.duration(
            "http.headerTime", standard.headerTime(), "timeout for the request line and headers"),
        in.duration(
            "http.bodyTime", standard.bodyTime(), "timeout for a request body, except uploads"),
        standard.idleTimeout(),
        in.cidrs("http.trustedProxies", "proxies whose X-Forwarded-For header is trusted"),
        /* forBrowsers= */ true,
        in.duration(
            "http.drain",
            Duration.ofSeconds(5),
            "time without requests that shutdown waits for, at most three times as long"),
        in.duration(
            "http.grace",
            Duration.ofSeconds(25),
            "how long accepted requests may take at shutdown"));
  }
}
