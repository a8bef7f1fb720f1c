package network.mandala.bridge.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.bridge.testing.ExpectedRoute;
import network.mandala.http.Json;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.api.request.TenantRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RouteTest {
  private static final List<RouteMethod> ROUTES =
      new ClassFileImporter()
          .importPackagesOf(Route.class).stream()
              .filter(type -> !type.isEquivalentTo(Ambiguous.class))
              .flatMap(resource -> RouteMethod.allOf(resource.reflect()).stream())
              .toList();

  interface Ambiguous {
    @Route(value = "GET /v2/provider/a", open = true)
    void openForProvider();

    @Route(value = "GET /v2/provider/a", like = "agent.get")
    void likeForProvider();

    @Route(value = "GET /v2/provider/a", role = TenantRole.OWNER)
    void roleForProvider();

    @Route(value = "GET /v2/a", open = true, like = "agent.get")
    void openAndLike();

    @Route(value = "GET /v2/a", open = true, role = TenantRole.OWNER)
    void openAndRole();

    @Route(value = "GET /v2/a", like = "agent.get", role = TenantRole.OWNER)
    void likeAndRole();

    @Route(
        value = "GET /v2/a",
        role = {TenantRole.VIEWER, TenantRole.OWNER})
    void twoRoles();
  }

  /** A route states its access beside its method, so the table shows a role that was forgotten. */
  @Test
  void everyRouteHasTheAccessOfTheTable() {
    assertThat(ROUTES)
        .map(method -> List.of(method.route().value(), access(method)))
        .containsExactlyInAnyOrderElementsOf(
            ExpectedRoute.ALL.stream().map(row -> List.of(row.route(), row.access())).toList());
  }

  private static String access(RouteMethod method) {
    var route = method.route();
    if (!route.like().isEmpty()) {
      return "like " + route.like();
    }
    if (route.role().length > 0) {
      return "role " + route.role()[0];
    }
    if (route.open()) {
      return "open";
    }
    return method.isForProvider() ? "provider" : "any key";
  }

  static Method[] ambiguous() {
    return Ambiguous.class.getDeclaredMethods();
  }

  @ParameterizedTest
  @MethodSource("ambiguous")
  void aRouteWithTwoRulesOfAccessIsRefused(Method method) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RouteMethod(method, method.getAnnotation(Route.class)))
        .withMessageEndingWith("has more than one rule of access");
  }

  static Stream<Class<?>> bodies() {
    return ROUTES.stream().flatMap(method -> method.body().stream()).distinct();
  }

  /** A member whose type or annotations the reader does not know would give a 500. */
  @ParameterizedTest
  @MethodSource("bodies")
  void anEmptyBodyLacksExactlyTheRequiredMembers(Class<?> body) {
    assertThat(wrongMembers(new Fields<>(body, Json::object)))
        .isEqualTo(
            Member.allOf(body).stream()
                .filter(Member::isRequired)
                .map(member -> "/" + member.name())
                .toList());
  }

  static Stream<Class<?>> queries() {
    var declared = ROUTES.stream().flatMap(method -> method.query().stream());
    return Stream.concat(Stream.of(Page.Query.class), declared).distinct();
  }

  @ParameterizedTest
  @MethodSource("queries")
  void aQueryMayBeEmptyAndEachParameterCanBeRead(Class<?> query) {
    assertThat(wrongMembers(new Parameters<>(query, ""))).isEmpty();
    for (var member : Member.allOf(query)) {
      assertThat(wrongMembers(new Parameters<>(query, "?" + member.name() + "=x")))
          .isEqualTo(member.type() == String.class ? List.of() : List.of(member.name()));
    }
  }

  private static List<String> wrongMembers(Input<?> input) {
    try {
      input.read();
      return List.of();
    } catch (Refusal refusal) {
      return JsonBody.parseObject(refusal.reply().body()).findValuesAsText("at");
    }
  }
}
