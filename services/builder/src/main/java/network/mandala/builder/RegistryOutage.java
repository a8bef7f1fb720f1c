package network.mandala.builder;

import java.io.IOException;
import java.net.BindException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.registry.Digest;
import network.mandala.registry.RegistryFault;

/**
 * Tells an outage of the installation's registry or token service from a failure that a tenant's
 * files or base image have caused. Only the first makes the attempt free, so it is confirmed by a
 * request that holds nothing of the tenant's.
 */
final class RegistryOutage {
  static final Set<String> STEPS = Set.of("fetch", "site", "assemble", "push");

  private RegistryOutage() {}

  static boolean isConfirmed(Settings settings) {
    var target = settings.target();
    try (var registry = settings.place().registry(target.host())) {
      registry.hasBlob(target.repository(), Digest.of(new byte[0]));
      return false;
    } catch (RegistryFault fault) {
      return fault.kind() == RegistryFault.Kind.UNAVAILABLE && !lacksPort(fault);
    } catch (IOException e) {
      return false;
    }
  }

  /** The tenant's step shares the pod's network, and can leave all its local ports in use. */
  private static boolean lacksPort(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(BindException.class::isInstance);
  }
}
