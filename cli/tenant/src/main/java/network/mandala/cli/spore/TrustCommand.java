package network.mandala.cli.spore;

import java.util.List;
import network.mandala.cli.connection.TargetOption;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a project run what a key or a Sigstore identity has signed. */
@Command(
    name = "trust",
    description = "Adds a trusted signer to a project, or replaces the one of that name.")
final class TrustCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeProject project;

  @Parameters(paramLabel = "NAME", description = "Name of the signer.")
  private String name;

  @ArgGroup(exclusive = true, multiplicity = "1")
  private Who who;

  /** Exactly one of them. */
  private static final class Who {
    @Option(
        names = "--public-key",
        paramLabel = "BASE64",
        description = "The key, as 'mandala spore keygen' prints it.")
    private String key;

    @ArgGroup(exclusive = false)
    private Keyless keyless;
  }

  private static final class Keyless {
    @Option(
        names = "--identity",
        required = true,
        paramLabel = "IDENTITY",
        description = "The email address or URI in a Sigstore certificate. It may end in /*.")
    private String identity;

    @Option(
        names = "--issuer",
        required = true,
        paramLabel = "URL",
        description = "The OpenID Connect issuer of that identity.")
    private String issuer;
  }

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
            who.key == null ? null : PublicKeyArgument.parse(who.key).base64(),
            apps,
            null,
            null,
            null,
            requireSbom ? true : null,
            who.keyless == null
                ? null
                : new SigstoreIdentity(who.keyless.issuer, who.keyless.identity));
    var trusted = who.keyless == null ? signer.publicKey() : who.keyless.identity;
    try (var at = target.open()) {
      var projectName = project.name(at);
      at.project(projectName).projects().trust(signer);
      output
          .console()
          .answer(() -> "project %s trusts %s: %s".formatted(projectName, name, trusted), signer);
    }
  }
}
