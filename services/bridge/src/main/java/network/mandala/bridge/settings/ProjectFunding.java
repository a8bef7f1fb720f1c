package network.mandala.bridge.settings;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.environment.ProjectKeys;
import network.mandala.bridge.project.ProjectKeyring;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.crds.project.KeyHolders;
import network.mandala.crds.project.Project;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.spend.Fundings;

/**
 * Gives projects wallet keys and requests their funding. The key is stored before the Project
 * refers to it, and every step can be retried. It is a Secret, because encrypting it in the
 * database would only move the problem to another key.
 */
public final class ProjectFunding implements ProjectKeyring {
  private static final int KEY_BYTES = 32;

  private final ProjectKeys keys;
  private final ProjectStore projects;
  private final Fundings fundings;
  private final SecureRandom random;

  public ProjectFunding(
      ProjectKeys keys, ProjectStore projects, Fundings fundings, SecureRandom random) {
    this.keys = keys;
    this.projects = projects;
    this.fundings = fundings;
    this.random = random;
  }

  @Override
  public Project start(Project project) {
    var key = keys.keep(project, newKey());
    var id = project.getMetadata().getName();
    fundings.request(id, Network.valueOf(project.getSpec().network().name()), key.publicKey());
    return projects.changeKeyHolders(id, before -> new KeyHolders(before.revealSecrets(), true));
  }

  /** Pods are given no key any more; the key stays. */
  Project end(Project project) {
    return projects.changeKeyHolders(
        project.getMetadata().getName(), before -> new KeyHolders(before.revealSecrets(), false));
  }

  @Override
  public void keep(Project created, WalletKey key) {
    keys.keep(created, key);
  }

  /** Whether owners and admins are shown variables whose names look secret. */
  Project reveal(Project project, boolean revealed) {
    return projects.changeKeyHolders(
        project.getMetadata().getName(),
        before -> new KeyHolders(revealed, before.blockchainFunding()));
  }

  /** Those whose keys are still to be paid. */
  public Set<String> projects() {
    return fundings.projects();
  }

  /** A project is gone: its key is not paid any more. */
  public void forget(String projectId) {
    fundings.forget(projectId);
  }

  private WalletKey newKey() {
    while (true) {
      var bytes = new byte[KEY_BYTES];
      random.nextBytes(bytes);
      try {
        return WalletKey.parse(HexFormat.of().formatHex(bytes));
      } catch (InvalidKey e) {
        // One in 2^128 random keys is invalid.
        continue;
      }
    }
  }
}
