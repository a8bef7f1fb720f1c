package network.mandala.operator.reconcile;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Shrinks an object for a cache, and leaves it equal to what it was. As decoded, most of it is
 * empty collections and strings that other objects have too. Only immutable values are shared:
 * strings, maps of strings and empty collections. So copy a cached object before changing it.
 * Thread-safe.
 */
final class Compaction {

  /** A power of two. */
  private static final int SLOTS = 1 << 15;

  /** In characters. It bounds what the slots keep of objects that are gone. */
  private static final int LONGEST_SHARED = 512;

  private static final int PER_ENTRY = 32;
  private static final String MODEL = "io.fabric8.kubernetes.";
  private static final String RESOURCES = "network.mandala.crds.";

  /** None for a type that is not part of a resource. */
  private static final ClassValue<Field[]> FIELDS =
      new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
          var fields = new ArrayList<Field>();
          for (var level = type; isModel(level); level = level.getSuperclass()) {
            for (var field : level.getDeclaredFields()) {
              if (mayShrink(field)) {
                field.setAccessible(true);
                fields.add(field);
              }
            }
          }
          return fields.toArray(Field[]::new);
        }
      };

  /** Recent values by their hash. A collision only replaces one, so it needs no eviction. */
  private final AtomicReferenceArray<Object> recent = new AtomicReferenceArray<>(SLOTS);

  /** Changes the object in place, so call it before other threads see it. */
  @SuppressWarnings("ReferenceEquality") // An equal value may be a smaller instance.
  void compact(Object object) {
    try {
      for (var field : FIELDS.get(object.getClass())) {
        var value = field.get(object);
        var smaller = smaller(value);
        if (smaller != value && !Modifier.isFinal(field.getModifiers())) {
          field.set(object, smaller);
        }
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("The fields were made accessible", e);
    }
  }

  private Object smaller(Object value) {
    if (value == null) {
      return null;
    } else if (value instanceof String text) {
      return text.length() > LONGEST_SHARED ? text : shared(text);
    } else if (value instanceof Map<?, ?> map) {
      return map.isEmpty() ? Collections.emptyMap() : smallerMap(map);
    } else if (value instanceof List<?> list) {
      return list.isEmpty() ? Collections.emptyList() : smallerList(list);
    }
    compact(value);
    return value;
  }

  private Object smallerMap(Map<?, ?> map) {
    Map<Object, Object> copy = LinkedHashMap.newLinkedHashMap(map.size());
    long length = 0;
    for (var entry : map.entrySet()) {
      length +=
          entry.getKey() instanceof String key && entry.getValue() instanceof String text
              ? PER_ENTRY + key.length() + text.length()
              : LONGEST_SHARED + 1;
      copy.put(smaller(entry.getKey()), smaller(entry.getValue()));
    }
    return length <= LONGEST_SHARED ? shared(Collections.unmodifiableMap(copy)) : copy;
  }

  private List<Object> smallerList(List<?> list) {
    var copy = new ArrayList<>(list.size());
    for (var element : list) {
      copy.add(smaller(element));
    }
    return copy;
  }

  private Object shared(Object value) {
    int hash = value.hashCode();
    int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
    var known = recent.get(slot);
    if (value.equals(known)) {
      return known;
    }
    recent.set(slot, value);
    return value;
  }

  private static boolean isModel(Class<?> type) {
    return !type.isEnum()
        && (type.getName().startsWith(MODEL) || type.getName().startsWith(RESOURCES));
  }

  /** A record's fields are final, but may lead to objects that shrink. */
  private static boolean mayShrink(Field field) {
    var type = field.getType();
    return !Modifier.isStatic(field.getModifiers())
        && (type == String.class
            ? !Modifier.isFinal(field.getModifiers())
            : type == Map.class || type == List.class || type == Object.class || isModel(type));
  }
}
