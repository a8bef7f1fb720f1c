package network.mandala.tenant.api.schema;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A member that a request or a reply may leave out. In a request, it is then empty if it is a
 * collection, else null, zero or false.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Omittable {
  /** Its description. */
  String value() default "";
}
