package network.mandala.admin.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import network.mandala.admin.doctor.QuickChecks;
import network.mandala.admin.doctor.Report;
import network.mandala.admin.install.ConsoleValues;
import network.mandala.admin.install.DomainChoice;
import network.mandala.admin.install.Installation;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes this machine a server, or upgrades it. Everything is checked before the first change. */
@Command(
    name = "up",
    description =
        "Installs or upgrades Mandala on this machine: on its K3s, which is recommended, or else on"
            + " a built-in Kubernetes. It serves ports 80 and 443, starts at boot, and accepts the"
            + " certificate authority's terms for you. Later runs remember the options. It ends"
            + " with the quick checks of 'mandala doctor', which do not change the exit code.")
final class UpCommand implements Runnable {
  private static final int MAX_CA_BYTES = 512 * 1024;

  @Mixin private OutputOption output;

  @Option(
      names = "--domain",
      paramLabel = "DOMAIN",
      description =
          "Agents answer at AGENT.PROJECT.DOMAIN. DOMAIN and *.DOMAIN must lead to this machine.")
  private String domain;

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "Your contact for the certificate authority.")
  private String email = "";

  @Option(
      names = "--public-address",
      paramLabel = "IPV4",
      description = "The domain's address, if NAT leads from it to this machine, as on AWS.")
  private String publicAddress = "";

  @Option(
      names = "--acme-directory",
      paramLabel = "URL",
      description = "Another ACME server than Let's Encrypt.")
  private String acmeDirectory = "";

  @Option(
      names = "--acme-ca",
      paramLabel = "FILE",
      description =
          "PEM roots of that server's own certificate, at most 512 KiB (default: the system's).")
  private Path acmeCa;

  @Option(
      names = BuiltInConsent.OPTION,
      description =
          "Without K3s, install the built-in Kubernetes, which gets no security fixes, and do not ask. An existing server needs no such option.")
  private boolean allowUnsupported;

  @Mixin private OfferOptions offer;
  @Mixin private PeerOption peers;

  @Override
  public void run() {
    var console = output.console();
    var server = new Server(console);
    var distribution = server.distribution();
    var kept = server.findSettings().orElse(ServerSettings.NONE);
    server.requireSuitable();
    // An upgrade asks nothing.
    UnaryOperator<String> user =
        kept.equals(ServerSettings.NONE) ? TimedPrompt.onTerminal() : _ -> null;
    if (distribution == Distribution.BUILT_IN && kept.equals(ServerSettings.NONE)) {
      console.progress(
          "This machine has no K3s, which is recommended: the built-in Kubernetes gets no security fixes, and no second machine can join it. To use K3s, stop now and see docs/providers/server.md");
      if (!allowUnsupported) {
        BuiltInConsent.require(user);
      }
    }
    var settings = settings(kept);
    var joined =
        peers.choose(server.answers(), server.ownValues(), settings.domain(), distribution);
    var answers = offer.choose(joined, server.ownValues(), user);
    if (!server.answers().text(OfferOptions.PRESET).isEmpty()
        && answers.text(OfferOptions.PRESET).isEmpty()) {
      console.progress(
          "Tell your tenants: what they send to their addresses is not credited until payments are on again.");
    }
    var values = new ServerInstall(server, answers, console).run(settings, kept);

    var cluster = server.findCluster().orElseThrow();
    var web = ConsoleValues.url(values, "https", settings.domain(), 0);
    String consoleLine;
    Report checks;
    try (var client = Installation.client(cluster)) {
      consoleLine =
          web.map(
                  url ->
                      "\nConsole: "
                          + ConsoleValues.describe(url, settings.domain(), client, "sudo mandala"))
              .orElse("");
      console.progress("running the doctor's quick checks");
      checks = QuickChecks.run(client, "mandala-system", console);
    }
    if (!checks.healthy()) {
      console.progress("warning: a quick check failed: see sudo mandala doctor --quick");
    }
    var bridge = "https://bridge." + settings.domain();
    console.answer(
        () -> summary(bridge, values, answers, distribution) + consoleLine + ending(checks),
        Map.of(
            "console",
            web.orElse(""),
            "bridge",
            bridge,
            "values",
            Server.VALUES.toString(),
            "kubernetes",
            distribution.word,
            "kubeconfig",
            cluster.kubeconfig().toString(),
            "doctor",
            checks));
  }

  /** Mandala is installed either way, so only these words and the JSON tell of a failed check. */
  private static String ending(Report checks) {
    return "\n\n"
        + checks.text()
        + (checks.healthy()
            ? "\n\nNext, try everything once: sudo mandala doctor"
            : "\n\nMandala is installed, but A CHECK FAILED. Mend it before you admit tenants, then run: sudo mandala doctor");
  }

  private ServerSettings settings(ServerSettings kept) {
    var name = DomainChoice.onTerminal().choose(domain, kept.domain());
    var settings =
        kept.updatedWith(new ServerSettings(name, email, acmeDirectory, readCa(), publicAddress));
    return settings.at(DomainCheck.ofThisMachine().requireAddress(name, settings.address()));
  }

  private String readCa() {
    if (acmeCa == null) {
      return "";
    }
    try (var in = Files.newInputStream(acmeCa)) {
      var bytes = in.readNBytes(MAX_CA_BYTES + 1);
      if (bytes.length == 0 || bytes.length > MAX_CA_BYTES) {
        throw new Failure(acmeCa + " is empty or larger than 512 KiB: check --acme-ca");
      }
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new Failure("cannot read " + acmeCa + ": check --acme-ca", e);
    }
  }

  private static String summary(
      String bridge, ChartValues values, ChartValues answers, Distribution distribution) {
    var lines =
        new ArrayList<>(
            List.of(
                "Mandala runs, and starts again after a reboot.",
                "Tenants log in with: mandala login --remote " + bridge,
                "Your settings go into %s; run this command again to apply them."
                    .formatted(Server.VALUES)));
    if (values.text("bridge.payments.main.arcUrl").isEmpty()
        && values.text("bridge.payments.preset").isEmpty()) {
      lines.add(
          "Payments are off until you run this command with --payments yes. Until then, record a payment with: mandala ledger credit PROJECT SATOSHIS --reason TEXT");
    } else if (values.text("bridge.wallet.main.sweepTo").isEmpty()
        || values.text("backup.s3Secret").isEmpty()) {
      lines.add(
          "Payments are on, and their coins can be lost with this disk. Set bridge.wallet.main.sweepTo and backup.s3Secret, then run 'mandala payments check': docs/providers/first-payment.md");
    }
    if (values.text("prices.currency.code").isEmpty()) {
      lines.add(
          "Prices are shown only in satoshis. To add a currency: --currency USD --rate PRICE_OF_ONE_BSV");
    }
    if (values.text("bridge.public.contact").isEmpty()) {
      lines.add("Your public page names no contact. To add one: --contact ADDRESS");
    }
    if (values.at("network.enabled").asBoolean()) {
      lines.addAll(PeerOption.advice(answers, bridge));
    }
    if (distribution == Distribution.BUILT_IN) {
      lines.add(
          "The built-in Kubernetes gets no security fixes. K3s is recommended: docs/providers/server.md#move-to-k3s");
    }
    return String.join("\n", lines);
  }
}
