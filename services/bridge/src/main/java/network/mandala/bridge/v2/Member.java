package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/**
 * A component of a request's or a reply's record. The readers and the document both take its rules
 * from here, so they cannot disagree.
 */
record Member(Field field) {
  static List<Member> allOf(Class<?> record) {
    var members = new ArrayList<Member>();
    for (var component : record.getRecordComponents()) {
      try {
        members.add(new Member(record.getDeclaredField(component.getName())));
      } catch (NoSuchFieldException e) {
        throw new IllegalStateException("each component of a record has a field", e);
      }
    }
    return members;
  }

  /** Builds a record from the value that {@code reader} gives for each member. */
  static <T> T construct(Class<T> record, Function<Member, Object> reader) {
    var members = allOf(record);
    var types = members.stream().map(Member::type).toArray(Class<?>[]::new);
    try {
      return record
          .getDeclaredConstructor(types)
          .newInstance(members.stream().map(reader).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot construct " + record, e);
    }
  }

  <A extends Annotation> Optional<A> find(Class<A> annotation) {
    return Optional.ofNullable(field.getAnnotation(annotation));
  }

  String name() {
    return find(JsonProperty.class).map(JsonProperty::value).orElse(field.getName());
  }

  Class<?> type() {
    return field.getType();
  }

  /** A custom resource marks the members that it always has; other records mark the others. */
  boolean isRequired() {
    return field.getDeclaringClass().getPackageName().startsWith("network.mandala.crds.")
        ? field.isAnnotationPresent(Required.class) || field.isAnnotationPresent(Default.class)
        : !field.isAnnotationPresent(Omittable.class);
  }

  String description() {
    return find(JsonPropertyDescription.class)
        .map(JsonPropertyDescription::value)
        .or(() -> find(Omittable.class).map(Omittable::value))
        .orElse("");
  }

  Optional<String> defaultValue() {
    return find(Default.class).map(Default::value);
  }

  Optional<Long> min() {
    return find(Min.class).map(min -> (long) min.value());
  }

  Optional<Long> max() {
    return find(Max.class).map(max -> (long) max.value());
  }

  /** The most characters or items. */
  Optional<Long> maxSize() {
    return find(Size.class).map(Size::max);
  }

  /** The words that {@link OneOf} allows, or else those of the member's enum. */
  List<String> words() {
    var oneOf = find(OneOf.class);
    if (oneOf.isPresent() && oneOf.get().value().length > 0) {
      return List.of(oneOf.get().value());
    }
    var constants = oneOf.isPresent() ? oneOf.get().namesOf() : type();
    return Stream.of(constants.getEnumConstants())
        .map(constant -> word((Enum<?>) constant))
        .toList();
  }

  /** The constant of the member's enum that an allowed word names. */
  Optional<Object> constant(String word) {
    return Stream.<Object>of(type().getEnumConstants())
        .filter(constant -> word((Enum<?>) constant).equals(word) && words().contains(word))
        .findFirst();
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
