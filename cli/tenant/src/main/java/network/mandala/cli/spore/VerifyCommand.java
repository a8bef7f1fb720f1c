package network.mandala.cli.spore;

import java.util.Map;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Says whether a bundle is whole, and whose it is. */
@Command(
    name = "verify",
    description =
        "Checks the container, the hash and the signature of a spore, and with --public-key who"
            + " signed it. Exit code 1 if anything is wrong, with the part that is at fault.")
final class VerifyCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private SporeSource source;

  @Option(
      names = "--public-key",
      paramLabel = "BASE64",
      description = "The key that it must be signed with.")
  private String trusted;

  @Option(
      names = "--require-sbom",
      description = "Also requires an SBOM beside it that the same key has signed.")
  private boolean requireSbom;

  @Override
  public void run() {
    var expected = trusted == null ? null : PublicKeyArgument.parse(trusted);
    var bundle = source.bundle();
    var signer = bundle.spore().signer();
    if (expected != null && !expected.equals(signer)) {
      throw new Failure(
          "key: %s is signed with %s, and not with the key that you trust"
              .formatted(bundle.path(), signer));
    }
    if (requireSbom) {
      new SbomFiles(bundle).verify();
    }
    var by =
        expected == null
            ? signer + " (use --public-key to check that this is a key you trust)"
            : signer + ", as expected";
    output
        .console()
        .answer(
            () -> "Digest: %s%nGood, signed by %s".formatted(bundle.digest(), by),
            Map.of("digest", bundle.digest(), "publicKey", signer.base64()));
  }
}
