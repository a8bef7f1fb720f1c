package network.mandala.bridge.v2;

import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import network.mandala.tenant.api.request.TenantRole;

/**
 * Makes a method a route of {@code /v2}. {@link V2Routes} serves it, and {@link OpenApi} describes
 * it. The method's name is the operation's ID, and its result is the reply's body.
 *
 * <p>It declares what it reads as parameters. A record is the checked body, and {@link Fields} is a
 * body that the method checks later or further. {@link Parameters} is the query, and {@link
 * Parameters.None} refuses one. It may also take the {@code Call} and the authorized {@code
 * Project}, or, if it is open, the {@code IncomingRequest} and the map of the path's variables.
 *
 * <p>Only the provider may call a route below {@code /v2/provider}. Elsewhere, any key may call a
 * route that has neither {@link #like} nor {@link #role}. A route has at most one rule of access.
 */
@Retention(RetentionPolicy.RUNTIME)
@interface Route {
  /** The method and the path, with variables such as {@code :id}. */
  String value();

  /** Whether it needs neither a signature nor a token. */
  boolean open() default false;

  /** The catalog's operation whose role the caller needs in the project. */
  String like() default "";

  /** The least role in the project, if no operation is like this route. */
  TenantRole[] role() default {};

  /** Whether it changes nothing although it is a POST, and so is not audited. */
  boolean reads() default false;

  /** Whether it first waits for the start of a project whose first deposit has arrived. */
  boolean onceStarted() default false;

  /** The first sentence is the operation's summary, and the others are its description. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Doc {
    String value();
  }

  /** The reply of a route that has something to add to a plain 200. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Success {
    String PLAIN = "The result.";

    int status() default 200;

    String text() default PLAIN;

    /** The media type, if the method builds the {@code Reply} itself. */
    String media() default "application/json";

    /** The type of the body of a {@code Reply} that the method builds itself. */
    Class<?> body() default String.class;
  }

  /** An error on which a client acts in its own way. The default response describes the others. */
  @Retention(RetentionPolicy.RUNTIME)
  @Repeatable(Refusals.class)
  @interface Refuses {
    int status();

    String when();
  }

  /** Holds repeated {@link Refuses}. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Refusals {
    Refuses[] value();
  }

  /** A request header that the method reads. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Header {
    String name() default IdempotencyKey.NAME;

    String text();

    boolean required() default false;
  }

  /** A body that the method reads from the request itself. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface RawBody {
    /** Its record; by default it is not described. */
    Class<?> value() default Object.class;

    String[] media() default "application/json";
  }
}
