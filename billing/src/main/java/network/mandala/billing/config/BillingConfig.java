package network.mandala.billing.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.billing.alert.AlertSettings;
import network.mandala.billing.alert.ProviderAlertSettings;
import network.mandala.billing.pricing.PriceSettings;
import network.mandala.crds.project.Namespaces;
import network.mandala.ledger.archiver.Archiver;
import network.mandala.prometheus.PrometheusSettings;
import network.mandala.runtime.config.ConfigReader;

/**
 * Billing's configuration.
 *
 * <p>In a pod: the file is {@code /etc/mandala/billing.yaml}, or what the variable {@code
 * MANDALA_CONFIG} names. The secrets are files: {@code /etc/mandala-ledger/url}, {@code user} and
 * {@code password}, and {@code /etc/mandala-node-key/key}. {@code GET /healthz}, {@code /readyz}
 * and {@code /metrics} are answered on {@code http.port}, 8081. The chart's values {@code prices}
 * can be given as they are. The process writes no file but below {@code /tmp}; it needs to reach
 * the ledger's database, Prometheus, DNS, and what alerts are sent to.
 *
 * <p>Prometheus has no default URL, because a wrong one would silently charge nothing.
 *
 * @param namespacePrefix what the namespaces of projects begin with
 * @param pricing what each meter costs
 */
public record BillingConfig(
    PrometheusSettings prometheus,
    Sources sources,
    Windows windows,
    String namespacePrefix,
    Disk disk,
    PriceSettings pricing,
    LedgerFiles ledger,
    AlertSettings alerts,
    ProviderAlertSettings providerAlerts,
    Duration auditInterval,
    Duration archiveKeep,
    Http http) {

  /** The configuration's place in a container. */
  public static final Path FILE = Path.of("/etc/mandala/billing.yaml");

  private static final long HIGHEST_PRICE = 1L << 53;

  /**
   * Label matchers of the scrapes that may be trusted, as between the braces of PromQL. A tenant's
   * pod can export any metric, but cannot choose the labels of the scrape.
   *
   * @param cadvisor of the kubelets' /metrics/cadvisor
   * @param kubelet of the kubelets' /metrics
   * @param operator of Mandala's operator
   * @param pods of the one series for each pod, among those that cAdvisor has for a pod
   */
  public record Sources(String cadvisor, String kubelet, String operator, String pods) {}

  /**
   * Billing windows and their timing.
   *
   * @param length of a window; windows begin at multiples of it
   * @param staleness longest gap between samples that counts as continuous
   * @param delay how long after that a window is read, for scrapes that come late
   * @param interval how often to check for due windows
   * @param mostPerTick windows that are caught up with at a time
   * @param history how far back the last sample before a gap is looked for
   * @param writeOffAfter when a window without data is written off
   */
  public record Windows(
      Duration length,
      Duration staleness,
      Duration delay,
      Duration interval,
      int mostPerTick,
      Duration history,
      Duration writeOffAfter) {}

  /** How volumes are charged. */
  public enum Disk {
    /** Its size, as claimed: from the operator. */
    REQUESTED,
    /** What is in it: from the kubelets, which know it for some kinds of volumes only. */
    USED
  }

  /**
   * Where the secrets are.
   *
   * @param folder with the files url, user and password
   * @param keyFile 64 hexadecimal digits
   */
  public record LedgerFiles(Path folder, Path keyFile, int connections) {}

  /** Health and metrics; 0 takes any free port. */
  public record Http(int port) {}

  /** Per price unit of the meter, at the configured rate. */
  public Map<MeterItem, Millisatoshis> prices() {
    return pricing.atConfiguredRate();
  }

  /** Reads every key; problems stay in the reader. */
  public static BillingConfig read(ConfigReader in) {
    var alerts = AlertSettings.read(in);
    return new BillingConfig(
        readPrometheus(in),
        readSources(in),
        readWindows(in),
        in.text(
            "billing.namespacePrefix",
            Namespaces.PREFIX,
            "prefix of project namespaces; only these are metered"),
        readDisk(in),
        PriceSettings.read(in, readPrices(in)),
        new LedgerFiles(
            Path.of(
                in.text(
                    "ledger.folder",
                    "/etc/mandala-ledger",
                    "directory with the files url, user and password for the ledger's database")),
            Path.of(
                in.text(
                    "ledger.nodeKeyFile",
                    "/etc/mandala-node-key/key",
                    "file with the key that signs receipts, 64 hexadecimal digits")),
            in.intBetween("ledger.connections", 1, 100, 4, "maximum database connections")),
        alerts,
        ProviderAlertSettings.read(in, alerts),
        readAuditInterval(in),
        readArchiveKeep(in),
        new Http(in.intBetween("http.port", 0, 65535, 8081, "port for health checks and metrics")));
  }

  private static Duration readArchiveKeep(ConfigReader in) {
    var keep =
        in.duration(
            "archive.keep", Duration.ofDays(7), "age at which rows are archived, 3d to 3650d");
    in.require(
        keep.compareTo(Archiver.LEAST_KEPT) >= 0 && keep.compareTo(Archiver.MOST_KEPT) <= 0,
        "archive.keep: must be from 3d to 3650d");
    return keep;
  }

  private static Duration readAuditInterval(ConfigReader in) {
    var interval =
        in.duration(
            "audit.interval", Duration.ofHours(1), "interval between ledger audits, at least 1s");
    in.require(interval.toMillis() >= 1000, "audit.interval: must be at least 1s");
    return interval;
  }

  private static PrometheusSettings readPrometheus(ConfigReader in) {
    return new PrometheusSettings(
        in.uri(
            "prometheus.url", "URL of Prometheus or a compatible API, including any path prefix"),
        in.pathOrNull("prometheus.caFile", "CA bundle (PEM) to verify the server"),
        in.pathOrNull("prometheus.tokenFile", "file with a bearer token, read for each query"),
        in.text("prometheus.tenantHeader", "X-Scope-OrgID", "header for the tenant"),
        in.text("prometheus.tenant", "", "tenant ID to send, for example to Mimir"),
        in.duration("prometheus.timeout", Duration.ofSeconds(60), "query timeout"),
        in.longBetween(
            "prometheus.maxAnswerBytes",
            1 << 16,
            1L << 34,
            1L << 29,
            "maximum response size in bytes; responses are streamed"));
  }

  private static Sources readSources(ConfigReader in) {
    return new Sources(
        in.text(
            "prometheus.cadvisor",
            "job=\"cadvisor\"",
            "label matchers for scrapes of the kubelets' /metrics/cadvisor"),
        in.text(
            "prometheus.kubelet",
            "job=\"kubelet\"",
            "label matchers for scrapes of the kubelets' /metrics, with billing.disk: used"),
        in.text(
            "prometheus.operator",
            "namespace=\"mandala-system\",pod=~\"mandala-operator-.*\"",
            "label matchers for scrapes of the operator"),
        in.text(
            "prometheus.pods",
            "container=\"\",image=\"\",pod!=\"\"",
            "label matchers that select one cAdvisor series per pod, for CPU and memory"));
  }

  private static Windows readWindows(ConfigReader in) {
    var windows =
        new Windows(
            in.duration(
                "billing.window",
                Duration.ofMinutes(5),
                "length of a billing window in whole seconds; windows start at multiples of it"),
            in.duration(
                "billing.staleness",
                Duration.ofMinutes(2),
                "longest gap between samples that still counts as continuous; at least twice "
                    + "the scrape interval"),
            in.duration(
                "billing.delay",
                Duration.ofSeconds(15),
                "extra wait for late scrapes, after a window's end plus the staleness"),
            in.duration(
                "billing.interval",
                Duration.ofSeconds(15),
                "how often to check for windows to charge"),
            in.intBetween(
                "billing.windowsPerTick", 1, 288, 6, "windows charged per batch when catching up"),
            in.duration(
                "billing.history",
                Duration.ofHours(6),
                "how far back to search for the last sample before a gap"),
            in.duration(
                "billing.writeOffAfter",
                Duration.ofHours(24),
                "time after which a window without data is written off"));
    long length = windows.length().toMillis();
    in.require(
        length % 1000 == 0 && length >= 1000 && length <= Duration.ofDays(1).toMillis(),
        "billing.window: must be whole seconds, 1s to 1d");
    in.require(
        windows.staleness().toMillis() >= 1000
            && windows.staleness().compareTo(Duration.ofHours(1)) <= 0,
        "billing.staleness: must be 1s to 1h");
    in.require(
        windows.history().compareTo(windows.staleness()) > 0,
        "billing.history: must be longer than billing.staleness");
    in.require(windows.interval().toMillis() >= 100, "billing.interval: must be at least 100ms");
    return windows;
  }

  private static Disk readDisk(ConfigReader in) {
    var disk =
        in.oneOf(
            "billing.disk",
            List.of("requested", "used"),
            "requested",
            "charge volumes by claimed size or by usage, which kubelets report only for "
                + "volumes with their own file system");
    return "used".equals(disk) ? Disk.USED : Disk.REQUESTED;
  }

  private static Map<MeterItem, Millisatoshis> readPrices(ConfigReader in) {
    var prices = new TreeMap<MeterItem, Millisatoshis>();
    price(in, prices, Meter.CPU, "prices.cpu", 12_000_000, "a core-hour");
    price(in, prices, Meter.MEMORY, "prices.memory", 6_000_000, "a GiB-hour of memory");
    price(in, prices, Meter.DISK, "prices.disk", 120_000, "a GiB-hour of volumes");
    price(in, prices, Meter.NETWORK, "prices.network", 200_000, "a GiB in or out");
    items(
        in,
        prices,
        Meter.GPU,
        "prices.gpu",
        Map.of("nvidia.com/gpu", 60_000_000L),
        "a device-hour, by resource name");
    price(in, prices, Meter.TEE, "prices.tee", 36_000_000, "an hour of a confidential machine");
    items(in, prices, Meter.TOKENS_IN, "prices.tokensIn", Map.of(), "1000 input tokens, by model");
    items(
        in, prices, Meter.TOKENS_OUT, "prices.tokensOut", Map.of(), "1000 output tokens, by model");
    return Map.copyOf(prices);
  }

  private static void price(
      ConfigReader in,
      Map<MeterItem, Millisatoshis> into,
      Meter meter,
      String key,
      long usual,
      String unit) {
    into.put(
        MeterItem.of(meter),
        Millisatoshis.of(
            in.longBetween(key, 0, HIGHEST_PRICE, usual, "millisatoshis for " + unit)));
  }

  private static void items(
      ConfigReader in,
      Map<MeterItem, Millisatoshis> into,
      Meter meter,
      String key,
      Map<String, Long> usual,
      String unit) {
    in.amounts(key, usual, "millisatoshis for " + unit + "; unlisted items are free")
        .forEach(
            (item, amount) -> {
              try {
                into.put(MeterItem.of(meter, item), Millisatoshis.of(amount));
              } catch (IllegalArgumentException e) {
                in.require(false, key + ": " + e.getMessage());
              }
            });
  }
}
