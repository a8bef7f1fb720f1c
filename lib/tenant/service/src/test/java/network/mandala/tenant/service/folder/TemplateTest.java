package network.mandala.tenant.service.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.mandala.plan.Process;
import network.mandala.tenant.api.request.ProgramChoice;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class TemplateTest {
  @ParameterizedTest
  @EnumSource(value = Template.class, mode = Mode.EXCLUDE, names = "N8N")
  void runsWithoutAnyOption(Template template, @TempDir Path parent) throws IOException {
    var folder = parent.resolve("new");

    template.writeTo(folder);

    var plan = SourceFolder.of(folder).plan(ProgramChoice.NONE);
    assertThat(plan.processes()).hasSize(1).allMatch(Process::listens);
    assertThat(plan.packageManager().isPresent()).isEqualTo(template != Template.CHAT);
  }

  @ParameterizedTest
  @EnumSource(
      value = Template.class,
      names = {"CHAT", "CHAT_AGENT", "AGIDENTITY", "OPENCLAW"})
  void thoseThatCallModelsAreForMembers(Template template, @TempDir Path folder)
      throws IOException {
    template.writeTo(folder);

    var service = SourceFolder.of(folder).manifest().orElseThrow().services().getFirst();
    assertThat(service.fields()).containsKey("models").containsEntry("access", "members");
    assertThat(SourceFolder.of(folder).plan(ProgramChoice.NONE, service).processes()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(
      value = Template.class,
      names = {"AGIDENTITY", "N8N", "OPENCLAW"})
  void programsWithSettingsHaveAManifestThatNamesTheAgentAsItsFolder(
      Template template, @TempDir Path parent) throws IOException {
    var folder = parent.resolve("My Helper");

    template.writeTo(folder);

    var service = SourceFolder.of(folder).manifest().orElseThrow().services().getFirst();
    if (service.isBuilt()) {
      var plan = SourceFolder.of(folder).plan(ProgramChoice.NONE, service);
      assertThat(plan.version().orElseThrow().from()).isEqualTo("the manifest");
    }
    assertThat(service.name()).isEqualTo("my-helper");
    assertThat(service.fields()).containsKeys("storage", "healthCheck");
  }
}
