package network.mandala.operator.agent.decide.release;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.config.OperatorConfig.Images;
import network.mandala.plan.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LanguageImagesTest {
  private static final Images IMAGES = AnAgent.settings(false).images();

  @ParameterizedTest
  @CsvSource({
    "node,,registry/node:22,registry/node:22",
    "node,22,registry/node:22-slim,registry/node:22-tools",
    "python,3.12,registry/python:3.12-slim,registry/python:3.12-tools",
    "python,3.9,registry/python:3.9-slim,registry/python:3.9-slim",
    "go,,registry/debian:13,registry/go:1.26",
    "static,,registry/nginx:1,registry/nginx:1",
    "docker,,registry/buildah:1,registry/buildah:1"
  })
  void eachLanguageAndVersionHasItsImages(
      String runtime, String version, String base, String tools) {
    assertThat(LanguageImages.of(spec(runtime, version), IMAGES))
        .contains(new LanguageImages(base, tools));
  }

  @ParameterizedTest
  @CsvSource({
    "ruby,,    ruby-3.3 ruby-3.4 ruby-4.0, ruby-3.4",
    "ruby,4.0, ruby-3.3 ruby-3.4 ruby-4.0, ruby-4.0",
    "ruby,,    ruby-4.0,                   ruby-4.0",
    "rust,,    rust-1.94 rust-1.98,        rust-1.94",
    "rust,,    rust-1.94 rust-1.100,       rust-1.94",
    "java,,    java-21 java-25,            java-25"
  })
  void anAgentWithoutAVersionKeepsItsOwnWhenTheChartGetsANewer(
      String runtime, String version, String offered, String chosen) {
    var languages = Stream.of(offered.split(" ")).collect(toMap(name -> name, name -> name));
    var images = new Images("", "", "", "", languages, Map.of(), "", "", "", "", "", Map.of());

    assertThat(LanguageImages.of(spec(runtime, version), images))
        .contains(new LanguageImages(chosen, chosen));
  }

  @ParameterizedTest
  @EnumSource
  void theCrdAcceptsEveryVersionThatThePlannerChooses(Language language) throws IOException {
    var crd = Files.readString(Path.of("../charts/mandala/files/crds/agents.mandala.network.yaml"));
    var pattern =
        Serialization.unmarshal(crd, JsonNode.class).findValue("runtimeVersion").get("pattern");

    assertThat(language.versions()).allSatisfy(it -> assertThat(it).matches(pattern.asText()));
  }

  @Test
  void aMissingVersionListsTheAvailableOnes() {
    assertThat(LanguageImages.of(spec("python", "3.10"), IMAGES)).isEmpty();
    assertThat(LanguageImages.missing(spec("python", "3.10"), IMAGES).message())
        .contains("python 3.10", "3.9, 3.12");
    assertThat(LanguageImages.of(spec("rust", null), IMAGES)).isEmpty();
    assertThat(LanguageImages.missing(spec("rust", null), IMAGES).message()).contains("rust");
  }

  @ParameterizedTest
  @CsvSource({
    "a,{},base",
    "earlier,{},tools",
    "a,{command: make},tools",
    "a,{directory: api},tools"
  })
  void compilersAreLeftOutOnlyForTheAnnotatedSource(String annotated, String build, String image) {
    var spec = Serialization.unmarshal("source: {artifact: a}\nbuild: " + build, AgentSpec.class);
    var annotations = Map.of(ResourceAnnotations.WITHOUT_COMPILERS, annotated);

    assertThat(new LanguageImages("base", "tools").toolsFor(spec, annotations)).isEqualTo(image);
  }

  private static AgentSpec spec(String runtime, String version) {
    var build = version == null ? "{}" : "{runtimeVersion: '" + version + "'}";
    return Serialization.unmarshal(
        "source: {artifact: a}\nruntime: %s\nbuild: %s\n".formatted(runtime, build),
        AgentSpec.class);
  }
}
