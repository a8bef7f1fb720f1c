package network.mandala.tenant.api.schema;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The words that a member may have, where its Java type allows more or spells them otherwise. */
@Retention(RetentionPolicy.RUNTIME)
public @interface OneOf {
  String[] value() default {};

  /** An enum whose names are the words, in lowercase and with dashes. */
  Class<?> namesOf() default Void.class;
}
