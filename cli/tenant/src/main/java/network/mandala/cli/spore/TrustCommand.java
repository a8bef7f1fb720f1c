package network.mandala.cli.spore;

import java.util.List;
import network.mandala.cli.connection.TargetOption;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a project run what a key has signed. */
@Command(
    name = "trust",
    description = "Adds a trusted signer to a project, or replaces the key of an existing one.")
final class TrustCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeProject project;

  @Parameters(paramLabel = "NAME", description = "Name of the signer.")
  private String name;

  @Option(
      names = "--public-key",
      required = true,
      paramLabel = "BASE64",
      description = "The key, as 'mandala spore keygen' prints it.")
  private String key;

  @Option(
      names = "--only",
      paramLabel = "APP",
      description = "The name of a spore that it may sign; repeat it (default: any).")
  private List<String> apps = List.of();

  @Option(
      names = "--require-sbom",
      description = "Starts its bundles only with an SBOM that it has signed.")
  private boolean requireSbom;

  @Override
  public void run() {
    var signer =
        new TrustedSigner(
            name,
            PublicKeyArgument.parse(key).base64(),
            apps,
            null,
            null,
            null,
            requireSbom ? true : null);
    try (var at = target.open()) {
      var projectName = project.name(at);
      at.project(projectName).projects().trust(signer);
      output
          .console()
          .answer(
              () -> "project %s trusts %s: %s".formatted(projectName, name, signer.publicKey()),
              signer);
    }
  }
}
