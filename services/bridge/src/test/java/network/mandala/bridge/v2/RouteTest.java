package network.mandala.bridge.v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A route states its access beside its method, so these lists show a role that was forgotten. */
class RouteTest {
  private static final List<RouteMethod> OF_PROJECTS =
      new ClassFileImporter()
          .importPackagesOf(Route.class).stream()
              .flatMap(resource -> RouteMethod.allOf(resource.reflect()).stream())
              .filter(method -> method.path().startsWith("/v2/projects/:id"))
              .toList();

  @Test
  void onlyJoiningAProjectNeedsASignatureButNoRole() {
    assertThat(OF_PROJECTS.stream().map(RouteMethod::route))
        .filteredOn(route -> !route.open() && route.like().isEmpty() && route.role().length == 0)
        .map(Route::value)
        .containsExactlyInAnyOrder(
            "POST /v2/projects/:id/join", "POST /v2/projects/:id/join/preview");
  }

  @Test
  void aProjectsOpenRoutesArePublicOrCheckASecretThemselves() {
    assertThat(OF_PROJECTS)
        .filteredOn(method -> method.route().open())
        .map(method -> method.method().getName())
        .containsExactlyInAnyOrder(
            "getDeposit", "deliverGitWebhook", "passInput", "streamCommand", "streamDeployment");
  }
}
