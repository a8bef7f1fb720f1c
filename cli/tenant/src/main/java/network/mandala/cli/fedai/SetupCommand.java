package network.mandala.cli.fedai;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import network.mandala.cli.infer.OwnKey;
import network.mandala.identity.fedai.SchnorrPrivateKey;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.FileModes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes what a new node needs. */
@Command(name = "setup", description = "Writes a .env file with a new key for fedai-node.")
final class SetupCommand implements Runnable {
  @Mixin private OutputOption output;

  @Option(
      names = "--write",
      paramLabel = "FILE",
      defaultValue = ".env",
      description = "The file; an existing one is not overwritten (default ${DEFAULT-VALUE}).")
  private Path file;

  @Option(
      names = "--router",
      paramLabel = "URL",
      description = "Router that receives heartbeats (default: none).")
  private URI router;

  @Option(
      names = "--router-key",
      paramLabel = "NPUB",
      description = "The key that may call the node (default: your own, which fedai infer uses).")
  private String routerKey;

  @Override
  public void run() {
    if (routerKey != null && !SchnorrPublicKey.isNpub(routerKey)) {
      throw new Failure("--router-key must be an npub");
    }
    if (router != null && !router.toString().matches("https?://[^\\s'/]+[^\\s']*")) {
      throw new Failure("--router must be an http or https URL");
    }
    var console = output.console();
    var key = SchnorrPrivateKey.generate(new SecureRandom());
    var npub = key.publicKey().text();
    var text =
        """
        NODE_KEY_ID=%s
        NODE_PRIVATE_KEY_PEM=%s
        ROUTER_PUBLIC_KEY_PEM=%s
        ROUTER_ENDPOINT='%s'
        # mock, http, llama_cpp, vllm or openai
        NODE_RUNNER=mock
        NODE_RUNNER_URL=http://localhost:8085
        # With llama_cpp, the node can serve a GGUF file itself:
        # NODE_MODEL_PATH=model.gguf
        """
            .formatted(
                npub,
                key.export().strip(),
                routerKey == null ? OwnKey.npub(console) : routerKey,
                router == null ? "none" : router);
    try {
      FileModes.createPrivate(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (FileAlreadyExistsException e) {
      throw new Failure("there is a file " + file + " already: name another with --write", e);
    } catch (IOException e) {
      throw new Failure(
          "cannot write " + file + ": does its folder exist, and may you write to it?", e);
    }
    console.answer(
        () ->
            "Wrote %s for the node %s. Keep it secret.%nStart it: fedai-node --env-file %1$s"
                .formatted(file, npub),
        Map.of("file", file.toString(), "npub", npub));
  }
}
