package network.mandala.cli.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.network.directory.Sightings;
import network.mandala.sightings.SightingFile;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Option;

/** The options that say how a command finds the network. */
public final class NetworkOption {
  private static final String VARIABLE = "MANDALA_BOOTSTRAP";
  private static final Duration DIRECTORY_TIMEOUT = Duration.ofSeconds(10);

  @Option(
      names = "--bootstrap",
      paramLabel = "ADDRESS",
      description =
          "A provider's URL, or a peer such as /ip4/192.0.2.1/tcp/4001; may be repeated (default:"
              + " $MANDALA_BOOTSTRAP, else the peers of last time, else mDNS).")
  private List<String> bootstrap = List.of();

  @Option(names = "--no-mdns", description = "Never look for peers on the local network.")
  private boolean withoutMdns;

  public boolean isGiven() {
    return !bootstrap.isEmpty() || withoutMdns;
  }

  /** What the providers announce now. It asks under a new key, not the payer's. */
  public Providers providers(Console console) {
    try {
      var folder = Files.createTempDirectory("mandala-");
      var keyFile = folder.resolve("key.json");
      // Also after Ctrl-C. The last one goes first.
      folder.toFile().deleteOnExit();
      keyFile.toFile().deleteOnExit();
      try (var member = join(keyFile, console)) {
        var directory = member.peer().directory();
        if (directory.refresh(DIRECTORY_TIMEOUT) == 0 && directory.providers().isEmpty()) {
          throw new Failure(
              "the connected peers did not say which providers there are: try again, or name another peer with --bootstrap");
        }
        var providers = directory.providers();
        remember(directory.sightings(), console);
        return new Providers(
            providers,
            directory.reputations(),
            Witnesses.among(named()).ages(providers, member.peer()));
      }
    } catch (IOException | UncheckedIOException e) {
      throw new Failure("cannot ask the network: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted while asking the network", e);
    }
  }

  private static void remember(Sightings sightings, Console console) {
    try {
      new SightingFile(ConfigFolder.ofThisPerson()).merge(sightings);
    } catch (Failure e) {
      console.progress("the providers' ages are not kept: " + e.getMessage());
    }
  }

  /** The caller closes it. */
  Membership join(Path keyFile, Console console) throws InterruptedException {
    var remembered = new RememberedPeers(ConfigFolder.ofThisPerson());
    var named = resolve(named(), console);
    var routes = Route.choose(named, named.isEmpty() ? remembered.load() : List.of());
    return Membership.join(
        routes.stream().filter(route -> !(withoutMdns && route.isMdns())).toList(),
        keyFile,
        remembered,
        console);
  }

  /** Replaces URLs by their peers. One that fails is left out, unless nothing else remains. */
  private static List<String> resolve(List<String> named, Console console) {
    var addresses = new LinkedHashSet<String>();
    var failures = new ArrayList<String>();
    for (var address : named) {
      if (!PeerAddresses.isUrl(address)) {
        addresses.add(address);
        continue;
      }
      try {
        var found = PeerAddresses.load(address);
        addresses.addAll(found.own());
        addresses.addAll(found.others());
      } catch (Failure e) {
        failures.add(e.getMessage());
      }
    }
    if (addresses.isEmpty() && !failures.isEmpty()) {
      throw new Failure(String.join("\n", failures));
    }
    failures.forEach(console::progress);
    return List.copyOf(addresses);
  }

  private List<String> named() {
    var given =
        bootstrap.isEmpty()
            ? Stream.of(System.getenv().getOrDefault(VARIABLE, ""))
            : bootstrap.stream();
    return given
        .flatMap(list -> Stream.of(list.split("[,\\s]+")))
        .filter(address -> !address.isEmpty())
        .distinct()
        .toList();
  }
}
