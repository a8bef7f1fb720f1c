package network.mandala.tenant.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.schema.Omittable;

/** An operation of the catalog, and its requests and results as JSON. */
public record Endpoint(Method method) {
  /** Made at first use, because a command with a kubeconfig needs none. */
  private static final class Mappers {
    static final ObjectMapper REQUESTS =
        JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .defaultPropertyInclusion(
                JsonInclude.Value.construct(
                    JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();
    static final ObjectMapper RESULTS =
        REQUESTS.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  /** For an interface that is not in the catalog. */
  public static Endpoint of(Class<?> group, String name) {
    return Stream.of(group.getMethods())
        .map(Endpoint::new)
        .filter(endpoint -> endpoint.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public Operation operation() {
    return method.getAnnotation(Operation.class);
  }

  public String name() {
    return operation().name();
  }

  /** Its route; the method is POST. */
  public String path(String project) {
    return "/v2/projects/" + project + "/operations/" + name();
  }

  public ObjectNode writeRequest(Object[] arguments) {
    var body = Json.object();
    var parameters = method.getParameters();
    for (int i = 0; i < parameters.length; i++) {
      if (arguments[i] != null) {
        body.set(parameters[i].getName(), Mappers.REQUESTS.valueToTree(arguments[i]));
      }
    }
    return body;
  }

  /** Refuses unknown, missing and mistyped members, without repeating a value. */
  public Object[] readRequest(JsonNode body) {
    var names = Stream.of(method.getParameters()).map(Parameter::getName).toList();
    body.fieldNames()
        .forEachRemaining(
            name ->
                TenantError.require(
                    names.contains(name),
                    "%s has no member %.60s; it takes: %s".formatted(name(), name, names)));
    return Stream.of(method.getParameters())
        .map(parameter -> read(parameter, body.path(parameter.getName())))
        .toArray();
  }

  public ObjectNode writeResult(Object result) {
    return result == null
        ? Json.object()
        : Json.object().set("result", Mappers.RESULTS.valueToTree(result));
  }

  public Object readResult(JsonNode body) {
    return method.getReturnType() == void.class
        ? null
        : Mappers.RESULTS.convertValue(
            body.get("result"), Mappers.RESULTS.constructType(method.getGenericReturnType()));
  }

  /** Calls an implementation of its interface. */
  public Object invoke(Object implementation, Object[] arguments) {
    try {
      return method.invoke(implementation, arguments);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException thrown
          ? thrown
          : new IllegalStateException(name(), e);
    }
  }

  private Object read(Parameter parameter, JsonNode given) {
    var type = Mappers.REQUESTS.constructType(parameter.getParameterizedType());
    var value = given;
    if (given.isMissingNode() || given.isNull()) {
      TenantError.require(
          parameter.isAnnotationPresent(Omittable.class),
          "%s needs the member %s".formatted(name(), parameter.getName()));
      value =
          type.isMapLikeType()
              ? Json.object()
              : type.isContainerType() ? Json.array() : Json.PLAIN.nullNode();
    }
    try {
      return Mappers.REQUESTS.readerFor(type).readValue(value);
    } catch (IOException e) {
      throw e.getCause() instanceof TenantError refused
          ? refused
          : new TenantError(
              ErrorCode.INVALID,
              "%s: %s%.200s %s; see /v2/openapi.json"
                  .formatted(
                      name(),
                      parameter.getName(),
                      place(e),
                      e instanceof UnrecognizedPropertyException
                          ? "is unknown"
                          : "has a wrong type or value"));
    }
  }

  private static String place(IOException failure) {
    return failure instanceof JsonMappingException mapping
        ? mapping.getPath().stream()
            .map(
                step ->
                    step.getFieldName() == null
                        ? "[" + step.getIndex() + "]"
                        : "." + step.getFieldName())
            .collect(Collectors.joining())
        : "";
  }
}
