package network.mandala.admin.preflight;

import java.util.Set;

/** Recognizes storage whose volumes are on the disks of one node. */
final class LocalStorage {
  private static final Set<String> PROVISIONERS =
      Set.of(
          "rancher.io/local-path",
          "kubernetes.io/no-provisioner",
          "microk8s.io/hostpath",
          "openebs.io/local",
          "local.csi.openebs.io",
          "zfs.csi.openebs.io",
          "topolvm.io");

  private LocalStorage() {}

  /** The Helm chart of local-path names its provisioner after the release. */
  static boolean isMadeBy(String provisioner) {
    return PROVISIONERS.contains(provisioner) || provisioner.contains("local-path");
  }
}
