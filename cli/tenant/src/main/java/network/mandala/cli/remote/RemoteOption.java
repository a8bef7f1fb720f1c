package network.mandala.cli.remote;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.identity.PublicKey;
import network.mandala.tenant.api.BearerToken;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.client.SignedClient;
import network.mandala.tenant.client.TokenConnection;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Option;

/** The options that name a bridge instead of a cluster, and the key to use there. */
public final class RemoteOption {
  @Option(
      names = "--remote",
      paramLabel = "URL",
      description =
          "URL of a provider's bridge, to use a key or $MANDALA_TOKEN instead of a kubeconfig.")
  private String url;

  @Option(
      names = "--provider",
      paramLabel = "NAME",
      description =
          "Name or peer ID of a provider on the network. 'agent push' finds it there and takes"
              + " several; other commands go to the bridge of the last push to it.")
  private List<String> providers = List.of();

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "The file with the key for --remote (default: that of mandala login,"
              + " ~/.config/mandala/key).")
  private Path keyFile;

  /** The bridge that is named. */
  public Optional<BridgeClient> named() {
    var named = providers();
    if (named.size() > 1) {
      throw new Failure("only 'agent push' takes several providers: name one --provider");
    }
    if (named.size() == 1) {
      return Optional.of(
          open(new KnownProviders(ConfigFolder.ofThisPerson()).bridge(named.getFirst())));
    }
    if (url == null && keyFile != null) {
      throw new Failure("--key-file needs --remote URL or --provider NAME");
    }
    var token =
        keyFile == null && url != null ? token(System.getenv()) : Optional.<BearerToken>empty();
    return Optional.ofNullable(url)
        .map(BridgeUrl::parse)
        .map(
            bridge ->
                token.isPresent()
                    ? new BridgeClient(bridge, new TokenConnection(bridge, token.get()))
                    : open(bridge));
  }

  /** It is sent only to the bridge that {@code --remote} names. */
  private static Optional<BearerToken> token(Map<String, String> environment) {
    return Optional.ofNullable(environment.get("MANDALA_TOKEN"))
        .filter(text -> !text.isBlank())
        .map(
            text ->
                BearerToken.parse(text)
                    .orElseThrow(
                        () ->
                            new Failure(
                                "MANDALA_TOKEN is not a token: set it to what 'mandala token create' prints, which begins with mt_")));
  }

  /** The names and peer IDs of {@code --provider}, each once. */
  public List<String> providers() {
    if (url != null && !providers.isEmpty()) {
      throw new Failure("--remote and --provider both name a provider: use one of them");
    }
    return providers.stream().distinct().toList();
  }

  /** For the bridges that those providers announce. */
  public ProviderLogin providerLogin() {
    return new ProviderLogin(ConfigFolder.ofThisPerson(), keyFile);
  }

  public boolean isNamed() {
    return url != null || !providers.isEmpty();
  }

  /**
   * A stranger may have written this URL, so only a bridge with a pinned key is called, and it
   * never gets MANDALA_TOKEN.
   */
  public BridgeClient openKnown(String address) {
    var bridge = BridgeUrl.parse(address);
    if (Logins.ofThisPerson().at(bridge).isEmpty()) {
      throw new Failure(
          "you have not logged in there, so nothing was sent. If you trust it: mandala login --remote "
              + bridge);
    }
    return open(bridge);
  }

  /** The bridge of the last login. */
  public Optional<BridgeClient> ofLogin() {
    return Logins.ofThisPerson().current().map(this::open);
  }

  /** With a key, never with MANDALA_TOKEN. */
  public BridgeClient open(BridgeUrl node) {
    return open(node, keyFile, Logins.ofThisPerson());
  }

  static BridgeClient open(BridgeUrl node, Path keyFile, Logins logins) {
    if (node.toString().startsWith("https:")) {
      TlsWarmUp.start();
    }
    var login = logins.at(node);
    var path =
        Optional.ofNullable(keyFile)
            .or(() -> login.map(known -> Path.of(known.keyFile())))
            .orElseGet(logins::standardKeyFile);
    var file = new KeyFile(path);
    if (!file.exists()) {
      throw new Failure(
          "there is no key %s: mandala login --remote %s makes one, or name yours: --key-file FILE"
              .formatted(path, node),
          new NoKey(node));
    }
    return new BridgeClient(
        node,
        new SignedClient(
            node, file.read(), login.map(known -> PublicKey.parse(known.node())).orElse(null)));
  }
}
