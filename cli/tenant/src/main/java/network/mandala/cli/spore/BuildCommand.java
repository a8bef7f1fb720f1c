package network.mandala.cli.spore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Instant;
import network.mandala.identity.spore.InvalidSpore;
import network.mandala.identity.spore.SporeKey;
import network.mandala.identity.spore.SporeManifest;
import network.mandala.identity.spore.SporeTime;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.UserFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs a program and its manifest as one file. */
@Command(
    name = "build",
    description =
        "Makes a spore: signs a program and its manifest as one file, with an SBOM and provenance"
            + " beside it. The same inputs give the same bytes.")
public final class BuildCommand implements Runnable {
  private static final int LARGEST_MANIFEST = 1024 * 1024;

  @Mixin private OutputOption output;

  @Option(
      names = {"--manifest", "-manifest"},
      required = true,
      paramLabel = "FILE",
      description = "The spore's manifest, in JSON.")
  private Path manifest;

  @Option(
      names = {"--binary", "-binary"},
      required = true,
      paramLabel = "FILE",
      description = "The program.")
  private Path binary;

  @Option(
      names = {"--out", "-out"},
      paramLabel = "DIR",
      defaultValue = "./out",
      description = "Output folder for NAME-VERSION.spore (default ${DEFAULT-VALUE}).")
  private Path folder;

  @Option(
      names = {"--key", "-key"},
      paramLabel = "FILE",
      defaultValue = "",
      description =
          "Signing key file (default: private.key in the --out folder, created if missing).")
  private String key;

  @Mixin private SignOptions signing;

  @Option(
      names = "--public-key",
      paramLabel = "KEY",
      description = "The public key of --sign-command, in base64 or PEM.")
  private String publicKey;

  @Option(
      names = "--no-sbom",
      description = "Writes no SBOM, for a signer that takes only short messages.")
  private boolean noSbom;

  @Option(
      names = "--created-at",
      paramLabel = "TIME",
      description =
          "Creation time, in RFC 3339 (default: $SOURCE_DATE_EPOCH, else what the "
              + "manifest has, else 1970-01-01T00:00:00Z).")
  private String createdAt;

  @Override
  public void run() {
    signing.require(!signing.hasCommand() || key.isEmpty(), "give either --key or --sign-command");
    signing.require(
        signing.hasCommand() == (publicKey != null),
        "give --sign-command and --public-key together");
    var console = output.console();
    var draft = draft();
    var build = new SporeBuild(binary, folder);
    build.require(draft);
    build.findWarning().ifPresent(console::progress);
    var signer =
        signing.hasCommand() ? signing.signer(PublicKeyArgument.parse(publicKey)) : key(console);
    var bundle = noSbom ? build.runWithoutSbom(draft, signer) : build.run(draft, signer);
    var view = SporeView.of(bundle);
    console.answer(view::built, view);
  }

  private SporeManifest draft() {
    var ifMissing = "there is no manifest " + manifest + ": check --manifest";
    var json = UserFiles.read(manifest, LARGEST_MANIFEST, ifMissing);
    if (json.length > LARGEST_MANIFEST) {
      throw new Failure("the manifest " + manifest + " is larger than 1 MiB");
    }
    try {
      var read = SporeManifest.parse(json);
      return read.at(time(read));
    } catch (InvalidSpore refused) {
      throw new Failure(
          "the manifest " + manifest + " is invalid. " + refused.getMessage(), refused);
    }
  }

  private SporeTime time(SporeManifest read) {
    if (createdAt != null) {
      try {
        return SporeTime.parse(createdAt);
      } catch (InvalidSpore e) {
        throw new Failure("--created-at is not a time such as 2026-01-31T12:00:00Z (RFC 3339)", e);
      }
    }
    var epoch = System.getenv("SOURCE_DATE_EPOCH");
    if (epoch != null && !epoch.isEmpty()) {
      try {
        return SporeTime.of(Instant.ofEpochSecond(Long.parseLong(epoch)));
      } catch (NumberFormatException | DateTimeException e) {
        throw new Failure("SOURCE_DATE_EPOCH is not a number of seconds since 1970", e);
      }
    }
    return read.hasTime() ? read.createdAt() : SporeTime.of(Instant.EPOCH);
  }

  private SporeKey key(Console console) {
    if (!key.isEmpty()) {
      return new SigningKeyFile(Path.of(key)).read();
    }
    var path = folder.resolve(SigningKeyFile.NAME);
    var file = new SigningKeyFile(path);
    if (Files.exists(path)) {
      return file.read();
    }
    var made = file.make(new SecureRandom());
    console.progress(
        "made a NEW KEY: " + path + ". Keep it secret: later builds are signed with it too");
    return made;
  }
}
