package network.mandala.operator.testing;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the bytes of resources as a JVM with compact headers lays them out, whatever the JVM of
 * the test does. What is shared counts once.
 */
public final class HeapModel {
  private static final int HEADER = 8;
  private static final int REFERENCE = 4;
  private static final int STRING = 36;
  private static final int BOXED = 16;
  private static final int LIST = 40;
  private static final int MAP = 64;
  private static final int ENTRY = 40;

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private HeapModel() {}

  public static long bytesOf(Collection<?> resources) {
    return new HeapModel().sum(resources);
  }

  private long sum(Collection<?> values) {
    return values.stream().mapToLong(this::of).sum();
  }

  private long of(Object value) {
    if (value == null || value instanceof Enum<?> || !seen.add(value)) {
      return 0;
    }
    return switch (value) {
      case String text -> STRING + text.length();
      case Collection<?> list -> LIST + (long) REFERENCE * list.size() + sum(list);
      case Map<?, ?> map -> MAP + (long) ENTRY * map.size() + sum(map.keySet()) + sum(map.values());
      default -> value.getClass().getName().startsWith("java.") ? BOXED : ofFields(value);
    };
  }

  private long ofFields(Object object) {
    long bytes = HEADER;
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          try {
            bytes += REFERENCE + (field.getType().isPrimitive() ? 0 : of(field.get(object)));
          } catch (IllegalAccessException e) {
            throw new AssertionError(e);
          }
        }
      }
    }
    return bytes;
  }
}
