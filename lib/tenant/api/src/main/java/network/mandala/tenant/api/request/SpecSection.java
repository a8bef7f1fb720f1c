package network.mandala.tenant.api.request;

import java.util.LinkedHashMap;
import java.util.Map;

/** A nested object of an Agent's spec, such as {@code build} or {@code scaling}. */
public final class SpecSection {
  private SpecSection() {}

  /** A copy to change; empty if the spec has no such section. */
  public static Map<Object, Object> copyOf(Map<String, Object> spec, String name) {
    return new LinkedHashMap<>(spec.get(name) instanceof Map<?, ?> given ? given : Map.of());
  }
}
