package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.bridge.route.Call;
import network.mandala.runtime.http.IncomingRequest;

/** A method with a {@link Route}, and what its signature says about requests and replies. */
record RouteMethod(Method method, Route route) {
  // Only one rule of access is applied, so a second one would be dropped silently.
  RouteMethod {
    int projectRules = route.role().length + (route.like().isEmpty() ? 0 : 1);
    if (projectRules + (route.open() ? 1 : 0) + (isForProvider(route) ? 1 : 0) > 1) {
      throw new IllegalArgumentException(route.value() + " has more than one rule of access");
    }
  }

  /** Sorted, because reflection has no order. */
  static List<RouteMethod> allOf(Class<?> resource) {
    return Stream.of(resource.getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Route.class))
        .map(method -> new RouteMethod(method, method.getAnnotation(Route.class)))
        .sorted(Comparator.comparing(RouteMethod::path).thenComparing(RouteMethod::verb))
        .toList();
  }

  String verb() {
    return route.value().split(" ")[0];
  }

  String path() {
    return route.value().split(" ")[1];
  }

  boolean isForProvider() {
    return isForProvider(route);
  }

  private static boolean isForProvider(Route route) {
    return route.value().contains(" /v2/provider/");
  }

  <A extends Annotation> Optional<A> find(Class<A> annotation) {
    return Optional.ofNullable(method.getAnnotation(annotation));
  }

  int status() {
    return find(Route.Success.class).map(Route.Success::status).orElse(200);
  }

  /** The type of the reply's body. */
  Type result() {
    var type = method.getGenericReturnType();
    return method.getReturnType() == WithHeader.class ? argumentOf(type) : type;
  }

  /** The record of the request's body. */
  Optional<Class<?>> body() {
    return recordIn(Fields.class)
        .or(() -> Stream.of(method.getParameterTypes()).filter(RouteMethod::isBody).findFirst());
  }

  /** The record of the query. */
  Optional<Class<?>> query() {
    return recordIn(Parameters.class);
  }

  private Optional<Class<?>> recordIn(Class<?> reader) {
    return Stream.of(method.getParameters())
        .filter(parameter -> parameter.getType() == reader)
        .findFirst()
        .map(parameter -> (Class<?>) argumentOf(parameter.getParameterizedType()));
  }

  private static boolean isBody(Class<?> type) {
    return type.isRecord()
        && !List.of(Call.class, IncomingRequest.class, Parameters.None.class).contains(type);
  }

  static Type argumentOf(Type generic) {
    return List.of(((ParameterizedType) generic).getActualTypeArguments()).getLast();
  }

  /**
   * Reads the method's arguments in their order, and calls it.
   *
   * @param context the values that it may take besides the query and the body
   */
  Object invoke(Object resource, String search, Supplier<ObjectNode> body, Object... context) {
    var arguments =
        Stream.of(method.getParameterTypes()).map(type -> argument(type, search, body, context));
    try {
      return method.invoke(resource, arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
    }
  }

  private Object argument(
      Class<?> type, String search, Supplier<ObjectNode> body, Object[] context) {
    if (type == Fields.class) {
      return new Fields<>(body().orElseThrow(), body);
    }
    if (type == Parameters.class) {
      return new Parameters<>(query().orElseThrow(), search);
    }
    if (type == Parameters.None.class) {
      return new Parameters<>(type, search).read();
    }
    return isBody(type)
        ? new Fields<>(type, body).read()
        : Stream.of(context).filter(type::isInstance).findFirst().orElseThrow();
  }
}
