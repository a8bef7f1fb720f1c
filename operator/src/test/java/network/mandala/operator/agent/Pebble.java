package network.mandala.operator.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.domain.testing.TestNameServer;
import network.mandala.fixtures.Ports;

/** Starts Pebble, a real ACME server. It refuses the name blocked-domain.example. */
final class Pebble {

  private Pebble() {}

  /**
   * @param folder has tls.crt and tls.key, with which it serves
   * @param challengePort where it asks for the answers to HTTP-01 challenges
   */
  static RunningProgram start(Path folder, int port, int challengePort, TestNameServer dns)
      throws IOException {
    return start(folder, port, challengePort, dns, Map.of());
  }

  /** As above, with Pebble's environment variables. */
  static RunningProgram start(
      Path folder, int port, int challengePort, TestNameServer dns, Map<String, String> environment)
      throws IOException {
    var config = folder.resolve("pebble.json");
    Files.writeString(
        config,
        """
        {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
          "certificate": "%s", "privateKey": "%s", "httpPort": %d, "tlsPort": 1, "keyAlgorithm": "ecdsa",
          "retryAfter": {"authz": 1, "order": 1}, "domainBlocklist": ["blocked-domain.example"],
          "profiles": {"default": {"description": "90 days", "validityPeriod": 7776000}}}}
        """
            .formatted(
                port,
                Ports.free(),
                folder.resolve("tls.crt"),
                folder.resolve("tls.key"),
                challengePort));
    return RunningProgram.start(
        folder,
        "pebble",
        List.of("-config", config.toString(), "-dnsserver", "127.0.0.1:" + dns.address().getPort()),
        environment);
  }
}
