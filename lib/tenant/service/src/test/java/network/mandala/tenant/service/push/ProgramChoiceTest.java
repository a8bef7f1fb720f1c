package network.mandala.tenant.service.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.plan.Language;
import network.mandala.tenant.api.request.ProgramChoice;
import org.junit.jupiter.api.Test;

/** What a person said before counts until they say otherwise. */
class ProgramChoiceTest {
  private static final ProgramChoice WITH_ENTRY =
      new ProgramChoice(null, "3.12", null, "shop.py", "make", null, List.of(9000));
  private static final ProgramChoice WITH_BUILDER =
      new ProgramChoice(null, null, null, null, null, null, null, "heroku/builder:24");

  @Test
  void aBuilderTakesThePlaceOfWhatWasSaidAboutALanguage() {
    assertThat(WITH_BUILDER.or(WITH_ENTRY))
        .isEqualTo(
            new ProgramChoice(
                null, null, null, null, null, null, List.of(9000), "heroku/builder:24"));
  }

  @Test
  void whatIsSaidAboutALanguageTakesThePlaceOfABuilder() {
    assertThat(WITH_ENTRY.or(WITH_BUILDER)).isEqualTo(WITH_ENTRY);
  }

  @Test
  void aLaterPushKeepsTheBuilder() {
    assertThat(ProgramChoice.NONE.or(WITH_BUILDER)).isEqualTo(WITH_BUILDER);
  }

  @Test
  void aCommandIsStartedWithTheVariablesOfTheBuildpacks() {
    var command = StartCommand.of("php queue.php", Language.BUILDPACKS);

    assertThat(command).containsExactly("/cnb/lifecycle/launcher", "php queue.php");
    assertThat(StartCommand.isForShell(command)).isTrue();
    assertThat(StartCommand.isForShell(List.of("/app/server", "--port=1"))).isFalse();
  }
}
