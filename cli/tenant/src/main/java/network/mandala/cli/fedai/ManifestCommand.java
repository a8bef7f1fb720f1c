package network.mandala.cli.fedai;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mandala.cli.infer.EnvelopeKeyOption;
import network.mandala.cli.infer.JsonFiles;
import network.mandala.http.Json;
import network.mandala.inference.NodeManifest;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Signs a manifest for a machine. A running node makes its own. */
@Command(
    name = "manifest",
    description = "Writes a signed manifest from a profile and discovered relays.")
final class ManifestCommand implements Runnable {
  /** The defaults of fedai-node. */
  private static final int MAX_PAYLOAD_BYTES = 1 << 20;

  private static final int MAX_TOKENS = 4096;

  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private EnvelopeKeyOption signer;
  @Mixin private MeasurementOptions measured;
  @Mixin private DiscoveryOptions discovery;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      split = ",",
      defaultValue = "node",
      description = "Roles (default ${DEFAULT-VALUE}).")
  private List<String> roles;

  @Option(
      names = "--id",
      required = true,
      paramLabel = "ID",
      description = "The node's ID, as in NODE_ID.")
  private String id;

  @Option(
      names = "--write",
      required = true,
      paramLabel = "FILE",
      description = "File for the manifest.")
  private Path file;

  @Option(names = "--skip-relays", description = "Discovers no relays.")
  private boolean skipRelays;

  @Override
  public void run() {
    var console = output.console();
    var profile = measured.profile();
    var key = signer.key(console);
    var manifest = Json.object().put("id", id);
    roles.forEach(manifest.putArray("role_types")::add);
    manifest.set("capability_bands", profile.bands());
    manifest
        .putObject("limits")
        .put("max_concurrency", profile.concurrency())
        .put("max_payload_bytes", MAX_PAYLOAD_BYTES)
        .put("max_tokens", MAX_TOKENS);
    manifest.putArray("supported_formats").add("text");
    manifest
        .putObject("pricing_defaults")
        .put("unit", "token")
        .put("input_rate", 0)
        .put("output_rate", 0)
        .put("currency", "SAT");
    manifest.set("benchmarks", measured.findBench().orElse(manifest.nullNode()));
    manifest.put("software_version", String.join(" ", command.root().version()));
    manifest.set("relay_discovery", skipRelays ? manifest.nullNode() : discovery.discover(console));
    var signed = NodeManifest.signed(manifest, signer.keyId(key), key, Instant.now());
    JsonFiles.write(file, signed);
    console.answer(() -> "Manifest: " + file, signed);
  }
}
