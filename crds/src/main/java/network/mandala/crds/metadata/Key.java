package network.mandala.crds.metadata;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Where a key is used. Lists have spaces between their words. The reference page explains each
 * word, and its test refuses any other.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Key {
  /** The kinds of objects that carry it. */
  String on();

  /** The components that set it, and {@code tenant} or {@code provider} if a person may. */
  String writers();

  /** The components that act on it. */
  String readers();

  String format();
}
