package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Supplier;
import network.mandala.bridge.project.ProjectHandler;
import network.mandala.bridge.project.UnpaidProjects;
import network.mandala.bridge.route.Handler;
import network.mandala.bridge.route.OpenHandler;
import network.mandala.bridge.route.Routes;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Reply;

/**
 * Serves the methods that have a {@link Route}: it checks access, reads the request and replies.
 */
public record V2Routes(Routes routes, V2Access access, UnpaidProjects unpaid) {
  private static final int MAX_UNSIGNED_BYTES = 16 << 10;

  /** A reply leaves out the members that are null. */
  private static final ObjectMapper REPLIES =
      new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

  /** Adds the routes of these resources, whose classes {@link OpenApi} must list. */
  public void add(Object... resources) {
    for (var resource : resources) {
      RouteMethod.allOf(resource.getClass()).forEach(method -> add(resource, method));
    }
  }

  private void add(Object resource, RouteMethod method) {
    if (method.route().open()) {
      routes.open(method.verb(), method.path(), open(resource, method));
    } else {
      routes.signed(method.verb(), method.path(), guarded(method, signed(resource, method)));
    }
    if (method.route().reads()) {
      routes.reading(method.path());
    }
  }

  private Handler guarded(RouteMethod method, ProjectHandler given) {
    var route = method.route();
    var handler = route.onceStarted() ? unpaid.onceStarted(given) : given;
    if (!route.like().isEmpty()) {
      return access.like(route.like(), handler);
    }
    if (route.role().length > 0) {
      return access.from(route.role()[0], handler);
    }
    Handler withoutProject = call -> handler.answer(call, null);
    return method.isForProvider() ? access.provider(withoutProject) : withoutProject;
  }

  private static ProjectHandler signed(Object resource, RouteMethod method) {
    return (call, project) ->
        reply(method, method.invoke(resource, call.search(), call::body, call, project));
  }

  private static OpenHandler open(Object resource, RouteMethod method) {
    return (request, variables) -> {
      Supplier<ObjectNode> body =
          () -> JsonBody.parseObject(request.body().bytes(MAX_UNSIGNED_BYTES));
      return reply(method, method.invoke(resource, request.search(), body, request, variables));
    };
  }

  private static Reply reply(RouteMethod method, Object result) {
    return switch (result) {
      case Reply whole -> whole;
      case WithHeader<?> more -> reply(method, more.body()).with(more.name(), more.value());
      default -> Reply.json(method.status(), REPLIES.valueToTree(result));
    };
  }
}
