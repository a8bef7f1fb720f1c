package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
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
import network.mandala.crds.format.Formats;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/**
 * A component of a request's or a reply's record. The document shows all its annotations, but the
 * readers enforce only some: the {@code Size} of a string in a body, the {@code Min} and {@code
 * Max} of a primitive number, the words of an enum, and the {@code Default} of an enum or a query's
 * parameter. The route must check the others, such as a {@code Pattern} or the size of a list.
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

  /**
   * A record that leaves out its empty members, as those of custom resources do, marks the members
   * that it always has. Other records mark those that may be absent.
   */
  boolean isRequired() {
    var include = field.getDeclaringClass().getAnnotation(JsonInclude.class);
    boolean omitsEmpty = include != null && include.value() == JsonInclude.Include.NON_EMPTY;
    return omitsEmpty
        ? field.isAnnotationPresent(Required.class) || field.isAnnotationPresent(Default.class)
        : !field.isAnnotationPresent(Omittable.class);
  }

  boolean isTime() {
    return find(DateTime.class).isPresent()
        || find(Pattern.class).filter(pattern -> pattern.value().equals(Formats.TIME)).isPresent();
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
