package network.mandala.cli.spore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.cli.Main;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Spores that the real OpenSSL signs through --sign-command. */
class SignCommandIT {
  private static final String OPENSSL =
      "openssl pkeyutl -sign -rawin -inkey key.pem -in \"$SPORE_MESSAGE_FILE\"";

  @TempDir Path folder;
  private String publicKey;

  private record Result(int exitCode, String err) {}

  @BeforeEach
  void writeFiles() throws Exception {
    Files.writeString(folder.resolve("program"), "\u007fELF: serves");
    Files.writeString(
        folder.resolve("app.json"),
        "{\"name\": \"app\", \"version\": \"v1\", \"command\": \"app\"}");
    publicKey = shell("openssl genpkey -algorithm ed25519 | tee key.pem | openssl pkey -pubout");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OPENSSL,
        OPENSSL + " | openssl base64",
        "cat > input; SPORE_MESSAGE_FILE=input; " + OPENSSL
      })
  void aCommandGivesTheSameFilesAsItsKeyInAFile(String command) throws Exception {
    shell(
        "umask 077; for part in '' -pubout; do openssl pkey -in key.pem $part -outform DER | tail -c 32; done > raw.key");
    assertThat(build("--key", at("raw.key")).exitCode()).isZero();
    var expected = written();
    shell("rm -r out");

    var built = buildWith(command);

    assertThat(built.exitCode()).as(built.err()).isZero();
    assertThat(written()).isEqualTo(expected).hasLineCount(4);
    assertThat(verify("--require-sbom").exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "exit 3, failed with exit code 3",
    "./missing 2>/dev/null, failed with exit code 127",
    OPENSSL + "; exit 4, failed with exit code 4",
    "true, printed 0 bytes",
    "echo hunter2, printed 8 bytes",
    "yes, printed more than 1024 bytes",
    "openssl genpkey -algorithm ed25519 > key.pem; " + OPENSSL + ", does not match the public key",
    "openssl sha512 -binary > hash; SPORE_MESSAGE_FILE=hash; "
        + OPENSSL
        + ", does not match the public key",
    "[ $(wc -c) -le 32 ] && " + OPENSSL + ", add --no-sbom"
  })
  void aBadSignerIsExplainedAndLeavesTheLastBuildAlone(String command, String problem)
      throws Exception {
    assertThat(buildWith(OPENSSL).exitCode()).isZero();
    var before = written();
    Files.writeString(folder.resolve("program"), "\u007fELF: changed");

    var refused = buildWith(command);

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains(problem).doesNotContain("hunter2");
    assertThat(written()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "exec >&-;"})
  void aSignerThatHangsIsStoppedWithItsChildren(String start) throws Exception {
    var refused =
        buildWith(start + "trap '' TERM; sleep 600 & echo $! > pid; wait", "--sign-timeout", "3s");

    assertThat(refused.err()).contains("did not finish in 3 s", "--sign-timeout");
    assertThat(written()).isEmpty();
    long child = Long.parseLong(shell("cat pid").strip());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> ProcessHandle.of(child).flatMap(found -> found.info().command()).isEmpty());
  }

  @Test
  void anSbomCanBeLeftOutAndSignedLater() throws Exception {
    publicKey = shell("openssl pkey -in key.pem -pubout -outform DER | openssl base64");
    Files.writeString(
        folder.resolve("sbom.json"),
        "{\"bomFormat\": \"CycloneDX\"%s}".formatted(" ".repeat(1_000_000)));
    var attest = List.of("attest", "--spore", at("out/app-v1.spore"), "--sbom", at("sbom.json"));

    assertThat(buildWith("[ $(wc -c) -le 32 ] && " + OPENSSL, "--no-sbom").exitCode()).isZero();
    assertThat(verify().exitCode()).isZero();
    assertThat(run(attest).exitCode()).isEqualTo(2);
    assertThat(run(attest, "--sign-command", "head -c 64").err()).contains("does not match");
    assertThat(verify("--require-sbom").err()).contains("there is no");
    assertThat(run(attest, "--sign-command", inFolder(OPENSSL)).exitCode()).isZero();
    assertThat(verify("--require-sbom").exitCode()).isZero();
  }

  @Test
  void wrongOptionsNeverFallBackToANewKey() throws Exception {
    assertThat(
            List.of(
                build("--sign-command", OPENSSL),
                build("--public-key", publicKey),
                build("--sign-command", "", "--public-key", publicKey),
                buildWith(OPENSSL, "--key", at("key.pem")),
                buildWith(OPENSSL, "--sign-timeout", "2h")))
        .extracting(Result::exitCode)
        .containsOnly(2);
    for (var other :
        List.of("cat key.pem", "openssl genpkey -algorithm x25519 | openssl pkey -pubout")) {
      publicKey = shell(other);
      assertThat(buildWith(OPENSSL).err())
          .contains("--public-key is invalid")
          .doesNotContain("BEGIN");
    }
    assertThat(folder.resolve("out")).doesNotExist();
  }

  private Result buildWith(String command, String... more) {
    return build(
        Stream.concat(
                Stream.of("--sign-command", inFolder(command), "--public-key", publicKey),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private Result build(String... more) {
    return run(
        List.of(
            "build", "--manifest", at("app.json"), "--binary", at("program"), "--out", at("out")),
        more);
  }

  private Result verify(String... more) {
    return run(
        List.of("verify", "--spore", at("out/app-v1.spore"), "--public-key", publicKey), more);
  }

  private static Result run(List<String> command, String... more) {
    var words = new ArrayList<>(command);
    words.addFirst("spore");
    words.addAll(List.of(more));
    var err = new StringWriter();
    var line = Main.commandLine();
    line.setOut(new PrintWriter(new StringWriter())).setErr(new PrintWriter(err, true));
    return new Result(line.execute(words.toArray(String[]::new)), err.toString());
  }

  /** Each file of the output folder with its hash. */
  private String written() throws Exception {
    return shell("find out -type f -exec openssl sha256 {} + | sort");
  }

  private String shell(String command) throws Exception {
    var process =
        new ProcessBuilder("sh", "-c", inFolder(command)).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private String inFolder(String command) {
    return "cd '%s' || exit; %s".formatted(folder, command);
  }

  private String at(String name) {
    return folder.resolve(name).toString();
  }
}
