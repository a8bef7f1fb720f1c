package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.util.Map;
import java.util.Optional;

/** Maps a manifest's security profile to one that the provider has installed. */
final class SporeProfile {

  private static final String APPARMOR = "apparmor/";
  private static final String SECCOMP = "seccomp/";

  private SporeProfile() {}

  /**
   * Empty if the profile is not installed. No name means the default profile, and so does the name
   * in Mycelium's examples, unless the provider has mapped it.
   */
  static Optional<String> find(String named, Map<String, String> profiles) {
    boolean isDefault = named.isEmpty() || (named.equals("demo") && !profiles.containsKey(named));
    return isDefault ? Optional.of("") : Optional.ofNullable(profiles.get(named));
  }

  static void apply(String profile, ContainerBuilder container) {
    if (profile.startsWith(APPARMOR)) {
      container
          .editSecurityContext()
          .withNewAppArmorProfile()
          .withType("Localhost")
          .withLocalhostProfile(profile.substring(APPARMOR.length()))
          .endAppArmorProfile()
          .endSecurityContext();
    } else if (profile.startsWith(SECCOMP)) {
      container
          .editSecurityContext()
          .withNewSeccompProfile()
          .withType("Localhost")
          .withLocalhostProfile(profile.substring(SECCOMP.length()))
          .endSeccompProfile()
          .endSecurityContext();
    }
  }
}
