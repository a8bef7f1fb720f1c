package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import network.mandala.crds.reference.SecretKey;
import network.mandala.manifest.Service;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.request.RunChoice;
import network.mandala.tenant.service.push.RememberedOptions;
import network.mandala.tenant.service.push.RequestedAgent;
import org.junit.jupiter.api.Test;

/** What becomes of secrets in a push, and in the next one. */
class AgentWishSecretsTest {
  private static final SecretKey OLD = new SecretKey("bot-secret-1", "TOKEN");
  private static final SecretKey NEW = new SecretKey("bot-secret-2", "TOKEN");
  private static final SecretKey OTHER = new SecretKey("bot-secret-3", "OTHER");
  private static final RememberedOptions EARLIER =
      new RememberedOptions(
          ProgramChoice.NONE,
          Map.of("PLAIN", "1"),
          Set.of(),
          null,
          Map.of("TOKEN", OLD, "OTHER", OTHER),
          RunChoice.NONE);

  @Test
  void secretsOfEarlierPushesStay() {
    assertThat(requested(Map.of(), Map.of()).secretEnv(EARLIER, Map.of()))
        .isEqualTo(Map.of("TOKEN", OLD, "OTHER", OTHER));
  }

  @Test
  void onlyTheNamedOnesChange() {
    var requested = requested(Map.of(), Map.of("TOKEN", "hunter2"));

    assertThat(requested.secretEnv(EARLIER, Map.of("TOKEN", NEW)))
        .isEqualTo(Map.of("TOKEN", NEW, "OTHER", OTHER));
  }

  @Test
  void oneThatIsUnsetGoes() {
    assertThat(requested(Map.of(), Map.of(), "TOKEN").secretEnv(EARLIER, Map.of()))
        .isEqualTo(Map.of("OTHER", OTHER));
  }

  @Test
  void aVariableThatBecomesASecretIsNoLongerReadable() {
    var spec = requested(Map.of(), Map.of("PLAIN", "hunter2")).spec("artifact", EARLIER, null);

    assertThat(spec).doesNotContainKey("env");
    assertThat(spec.toString()).doesNotContain("hunter2");
  }

  @Test
  void aSecretThatIsGivenInTheOpenIsASecretNoMore() {
    var requested = requested(Map.of("TOKEN", "shown"), Map.of());

    assertThat(requested.secretEnv(EARLIER, Map.of())).isEqualTo(Map.of("OTHER", OTHER));
    assertThat(requested.spec("artifact", EARLIER, null))
        .containsEntry("env", Map.of("PLAIN", "1", "TOKEN", "shown"));
  }

  @Test
  void aManifestLeavesValuesToThePerson() {
    var needs = service("env: {TOKEN: {secret: true}, KEY: {secret: true}, LOG: 'x'}");
    var first = RememberedOptions.of(null);

    assertThatThrownBy(() -> requested(needs, Map.of(), Map.of("KEY", "k")).requireSecrets(first))
        .hasMessage("agent bot needs secrets that it was never given: add --secret TOKEN");
    assertThatCode(() -> requested(needs, Map.of(), Map.of("KEY", "k")).requireSecrets(EARLIER))
        .doesNotThrowAnyException();
    assertThatCode(
            () ->
                requested(needs, Map.of("KEY", "k", "TOKEN", "t"), Map.of()).requireSecrets(first))
        .doesNotThrowAnyException();
  }

  @Test
  void whatIsGivenByHandReplacesAReferenceOfTheManifestAndStays() {
    var refers =
        service("env: {TOKEN: {secret: {name: 'shared'}}, LOG: {secret: {name: 'shared'}}}");
    var requested = requested(refers, Map.of(), Map.of());

    assertThat(requested.secretEnv(EARLIER, Map.of()))
        .isEqualTo(Map.of("TOKEN", OLD, "OTHER", OTHER, "LOG", new SecretKey("shared", "LOG")));
    assertThat(requested.variablesOfManifest(EARLIER)).containsExactly("LOG");
  }

  @Test
  void aReferenceThatIsNoLongerInTheManifestGoes() {
    var earlier =
        new RememberedOptions(
            ProgramChoice.NONE,
            Map.of(),
            Set.of("TOKEN"),
            null,
            EARLIER.secretEnv(),
            RunChoice.NONE);

    assertThat(requested(service("env: {}"), Map.of(), Map.of()).secretEnv(earlier, Map.of()))
        .isEqualTo(Map.of("OTHER", OTHER));
  }

  private static Service service(String environment) {
    return Manifests.read("agent: {}", environment).services().getFirst();
  }

  private static RequestedAgent requested(
      Service manifest, Map<String, String> variables, Map<String, String> secrets) {
    var flags =
        new PushFlags(ProgramChoice.NONE, variables, secrets, Set.of(), null, RunChoice.NONE);
    return new RequestedAgent("demo", "bot", manifest, flags, Map.of());
  }

  private static RequestedAgent requested(
      Map<String, String> variables, Map<String, String> secrets, String... unset) {
    return RequestedAgent.of(
        "demo",
        "bot",
        new PushFlags(ProgramChoice.NONE, variables, secrets, Set.of(unset), null, RunChoice.NONE));
  }
}
