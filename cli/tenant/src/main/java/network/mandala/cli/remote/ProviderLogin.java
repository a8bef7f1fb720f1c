package network.mandala.cli.remote;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.cli.remote.Logins.Login;
import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.client.SignedClient;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/**
 * Registers a person's key at a bridge that a provider has announced. Unlike {@code mandala login}
 * it does not change where other commands go.
 */
public final class ProviderLogin {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  private final Logins logins;
  private final KnownProviders providers;
  private final Path keyFile;

  /**
   * @param keyFile null: that of an earlier login, or the standard one
   */
  ProviderLogin(Path folder, Path keyFile) {
    this.logins = new Logins(folder);
    this.providers = new KnownProviders(folder);
    this.keyFile = keyFile;
  }

  /**
   * The caller closes it.
   *
   * @param announcedKey the identity key that the bridge must prove; null: none is announced
   */
  public BridgeClient open(String peerId, String bridge, String announcedKey, Console console) {
    var url = BridgeUrl.parse(bridge);
    var known = logins.at(url);
    var path = keyFileFor(url);
    var pinned = known.map(login -> PublicKey.parse(login.node())).orElse(null);
    var signed = new SignedClient(url, key(path, console), pinned);
    var client = new BridgeClient(url, signed);
    try {
      if (announcedKey != null && !announcedKey.equalsIgnoreCase(signed.nodeKey().hex())) {
        throw new Failure(
            ("%s has the identity key %s, but the provider announces %s: nothing was deployed."
                    + " Ask the provider which is right")
                .formatted(url, signed.nodeKey().hex(), announcedKey));
      }
      client.put(BridgeClient.path("registration"), Map.of());
      if (known.isEmpty()) {
        logins.add(url, new Login(path.toString(), signed.nodeKey().hex()));
      }
      providers.rememberBridge(peerId, url);
    } catch (RuntimeException e) {
      client.close();
      throw e;
    }
    console.progress("%s knows you as %s".formatted(url, client.identityKey()));
    if (url.uri().getScheme().equals("http") && !LOOPBACK.contains(url.uri().getHost())) {
      console.progress("warning: this bridge has no TLS, so others can read source and secrets");
    }
    return client;
  }

  private Path keyFileFor(BridgeUrl url) {
    return Optional.ofNullable(keyFile)
        .or(
            () ->
                logins
                    .at(url)
                    .or(() -> logins.current().flatMap(logins::at))
                    .map(login -> Path.of(login.keyFile())))
        .orElseGet(logins::standardKeyFile)
        .toAbsolutePath()
        .normalize();
  }

  static WalletKey key(Path path, Console console) {
    var file = new KeyFile(path);
    if (file.exists()) {
      return file.read();
    }
    var key = file.make(new SecureRandom());
    console.progress(LoginCommand.madeKey(path.toString()));
    return key;
  }
}
