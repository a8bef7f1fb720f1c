package network.mandala.cli.spore;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.identity.spore.SporePublicKey;
import network.mandala.identity.spore.SporeSigner;
import network.mandala.terminal.AtExit;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.TemporaryFile;

/** Signs by running the user's shell command, and verifies what the command prints. */
record CommandSigner(String command, SporePublicKey publicKey, Duration timeout)
    implements SporeSigner {
  private static final int SIGNATURE_BYTES = 64;
  private static final int MAX_OUTPUT_BYTES = 1024;

  @Override
  public byte[] sign(byte[] message) {
    // OpenSSL signs with Ed25519 only if it knows the size beforehand, so a pipe would not do.
    try (var file = TemporaryFile.create()) {
      file.path().toFile().deleteOnExit();
      var signature = decode(run(Files.write(file.path(), message)));
      if (!publicKey.verify(message, signature)) {
        throw failure(
            "printed a signature that does not match the public key %s. It must sign with that key, and must not hash the message first"
                .formatted(publicKey));
      }
      return signature;
    } catch (TimeoutException _) {
      throw failure(
          "did not finish in %d s and was stopped. If it waits for an approval, raise --sign-timeout"
              .formatted(timeout.toSeconds()));
    } catch (IOException | ExecutionException e) {
      throw new Failure("cannot run --sign-command: " + Failure.words(e), e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw failure("was interrupted");
    }
  }

  private byte[] run(Path message)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    long end = System.nanoTime() + timeout.toNanos();
    var process = start(message);
    try (var _ = new AtExit(() -> kill(process))) {
      var reading =
          new FutureTask<>(() -> process.getInputStream().readNBytes(MAX_OUTPUT_BYTES + 1));
      Thread.ofPlatform().daemon().start(reading);
      var output = reading.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      if (output.length > MAX_OUTPUT_BYTES) {
        throw notASignature("more than " + MAX_OUTPUT_BYTES);
      }
      if (!process.waitFor(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw new TimeoutException();
      }
      if (process.exitValue() != 0) {
        throw failure(
            "failed with exit code %d on a message of %d bytes"
                .formatted(process.exitValue(), Files.size(message)));
      }
      return output;
    }
  }

  /** The command's errors and questions go straight to the user. */
  private Process start(Path message) throws IOException {
    var builder =
        System.getProperty("os.name").startsWith("Windows")
            ? new ProcessBuilder("cmd.exe", "/c", command)
            : new ProcessBuilder("/bin/sh", "-c", command);
    builder.environment().put("SPORE_MESSAGE_FILE", message.toString());
    return builder
        .redirectInput(message.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  /** The shell ends first, so that it does not go on to its next command. */
  private static void kill(Process process) {
    if (process.isAlive()) {
      var children = process.descendants().toList();
      process.toHandle().destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static byte[] decode(byte[] output) {
    if (output.length == SIGNATURE_BYTES) {
      return output;
    }
    var text = new String(output, StandardCharsets.US_ASCII).replaceAll("\\s", "");
    if (!text.matches("[A-Za-z0-9+/]{86}(==)?")) {
      throw notASignature(Integer.toString(output.length));
    }
    return Base64.getDecoder().decode(text);
  }

  private static Failure notASignature(String bytes) {
    return failure(
        "printed %s bytes. It must print only an Ed25519 signature: 64 bytes, raw or in base64"
            .formatted(bytes));
  }

  /** Quotes neither the command nor its output, which could hold credentials. */
  private static Failure failure(String what) {
    return new Failure("--sign-command " + what);
  }
}
