package network.mandala.cli.remote;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import network.mandala.cli.remote.Logins.Login;
import network.mandala.cluster.Kubeconfig;
import network.mandala.identity.PublicKey;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.client.SignedClient;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes or takes a key, shows it to a bridge, and remembers both. */
@Command(
    name = "login",
    description =
        "Registers your key with a provider, creating the key if needed. Later commands"
            + " go to this provider unless you name a cluster or the local one runs.")
public final class LoginCommand implements Runnable {
  @Mixin private OutputOption output;

  @Option(
      names = "--remote",
      required = true,
      paramLabel = "URL",
      description = "URL of the provider's bridge.")
  private String url;

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "The key to use; it is made if there is none (default ~/.config/mandala/key). A file is"
              + " never overwritten.")
  private Path keyFile;

  @Option(
      names = "--trust-new-node",
      description = "Accept that the provider's identity key has changed since the last login.")
  private boolean trustNewNode;

  @Override
  public void run() {
    var console = output.console();
    var done = login(BridgeUrl.parse(url), keyFile, trustNewNode, Logins.ofThisPerson());
    console.progress(done.made ? madeKey(done.keyFile) : "using the key in " + done.keyFile);
    if (Kubeconfig.implied(System.getenv()).stream().anyMatch(Files::isReadable)) {
      console.progress(
          "commands go to KUBECONFIG or the local cluster, unless you add --remote " + done.url);
    }
    console.answer(() -> "%s knows you as %s".formatted(done.url, done.identityKey), done);
  }

  static String madeKey(String keyFile) {
    return "made a new key in %s: back it up and keep it secret; it controls your projects"
        .formatted(keyFile);
  }

  /** What came of it. */
  @JsonPropertyOrder({"url", "identityKey", "node", "keyFile", "made"})
  record Done(String url, String identityKey, String node, String keyFile, boolean made) {}

  static Done login(BridgeUrl url, Path keyFile, boolean trustNewNode, Logins logins) {
    var known = logins.at(url);
    var path =
        (keyFile != null
                ? keyFile
                : known.map(login -> Path.of(login.keyFile())).orElseGet(logins::standardKeyFile))
            .toAbsolutePath()
            .normalize();
    var file = new KeyFile(path);
    boolean made = !file.exists();
    var key = made ? file.make(new SecureRandom()) : file.read();
    var expected =
        trustNewNode ? null : known.map(login -> PublicKey.parse(login.node())).orElse(null);
    var signed = new SignedClient(url, key, expected);
    try (var node = new BridgeClient(url, signed)) {
      node.put(BridgeClient.path("registration"), Map.of());
      logins.remember(url, new Login(path.toString(), signed.nodeKey().hex()));
      return new Done(
          url.toString(), key.publicKey().hex(), signed.nodeKey().hex(), path.toString(), made);
    }
  }
}
