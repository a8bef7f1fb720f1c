package network.mandala.tenant.api.request;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mandala.identity.spore.SporeFileRules;
import network.mandala.tenant.api.error.TenantError;

/** Checks the files that are sent with a spore. */
final class RequestedFiles {
  private RequestedFiles() {}

  /** Sorted by path. Null is none. */
  static SortedMap<String, byte[]> checked(Map<String, byte[]> files) {
    var sorted = new TreeMap<>(files == null ? Map.<String, byte[]>of() : files);
    var problems = SporeFileRules.problems(sorted);
    TenantError.require(problems.isEmpty(), String.join("; ", problems));
    return Collections.unmodifiableSortedMap(sorted);
  }
}
