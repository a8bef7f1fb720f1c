package network.mandala.tenant.api.schema;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** A string that holds a time (RFC 3339). */
@Retention(RetentionPolicy.RUNTIME)
public @interface DateTime {}
