package network.mandala.admin.server;

import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.terminal.Failure;

/** The Kubernetes that a server runs on. */
enum Distribution {
  BUILT_IN("built-in", "server.sh", "server-built-in-values.yaml", "app", "mandala"),
  K3S("k3s", "server-k3s.sh", "k3s/server-values.yaml", "app.kubernetes.io/name", "k3s");

  /** Only a K3s server writes it. */
  static final Path K3S_KUBECONFIG = Path.of("etc/rancher/k3s/k3s.yaml");

  private static final Path K3S_PROGRAM = Path.of("usr/local/bin/k3s");

  final String word;

  /** In the package's folder {@code cluster}, like the values. */
  final String script;

  final String values;

  /** The label whose value is "traefik" on Traefik's pods. */
  final String traefikLabel;

  final String systemdUnit;

  Distribution(String word, String script, String values, String traefikLabel, String systemdUnit) {
    this.word = word;
    this.script = script;
    this.values = values;
    this.traefikLabel = traefikLabel;
    this.systemdUnit = systemdUnit;
  }

  /** Of an existing server, whatever was installed on its machine since. */
  static Distribution ofSettings(String properties) {
    return properties.lines().anyMatch(K3S.property().strip()::equals) ? K3S : BUILT_IN;
  }

  /** For a new server on the machine with this root folder. */
  static Distribution ofMachine(Path root) {
    if (Files.exists(root.resolve(K3S_KUBECONFIG))) {
      return K3S;
    }
    if (Files.exists(root.resolve(K3S_PROGRAM))) {
      throw new Failure(
          "this machine has K3s, but no %s: run this on the K3s server that the domain leads to, after K3s has started there"
              .formatted(root.resolve(K3S_KUBECONFIG)));
    }
    return BUILT_IN;
  }

  /** The line for a server's settings. */
  String property() {
    return "kubernetes=" + word + "\n";
  }
}
