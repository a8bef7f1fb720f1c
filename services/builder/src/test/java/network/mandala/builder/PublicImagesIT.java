package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.Reference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Builds on a base that is as bare as public ones, in a registry that counts what it is asked. */
class PublicImagesIT {
  @RegisterExtension static final LocalRegistry REGISTRY = LocalRegistry.open();
  @RegisterExtension static final LocalRegistry HUB = LocalRegistry.open();

  @TempDir static Path shared;
  @TempDir Path folder;
  private int builds;

  @BeforeAll
  static void pushBases() throws Exception {
    Path file = Files.writeString(shared.resolve("base-file"), "of the base");
    var bare = Jib.fromScratch().addLayer(List.of(file), AbsoluteUnixPath.get("/etc"));
    BuildRun.push(bare, HUB.reference("library/slim:1"), shared);
    BuildRun.push(bare, REGISTRY.reference("mandala/docker.io/acme/run:1"), shared);
    BuildRun.push(
        bare.addLabel(RunImage.METADATA, "{\"images\":[{\"image\":\"acme/run:1\"}]}"),
        REGISTRY.reference("mandala/docker.io/acme/builder:1"),
        shared);
  }

  @Test
  void theProgramsUserGetsANameAndAHome() throws IOException {
    var image = built(build("user", "index.js"), "fetch");

    assertThat(image.file("/etc/passwd").content()).contains("nonroot:x:65532:65532");
    assertThat(image.file("/etc/").user()).isZero();
    assertThat(image.file("/home/nonroot/").user()).isEqualTo(65532);
    assertThat(image.config().path("Env")).map(JsonNode::asText).contains("HOME=/home/nonroot");
  }

  @Test
  void collectedLibrariesAndRootsLieAtTheirSystemPaths() throws IOException {
    var build = build("system", "index.js");
    build.write("source/index.js", "");
    build.write("system/usr/lib/libssl.so.3", "library");
    build.write("system/etc/ssl/certs/ca-certificates.crt", "roots");

    var image = built(build.plan(), "assemble");

    assertThat(image.file("/usr/lib/libssl.so.3").content()).isEqualTo("library");
    assertThat(image.file("/etc/ssl/certs/ca-certificates.crt").content()).isEqualTo("roots");
    assertThat(image.file("/usr/lib/").user()).isZero();
  }

  @Test
  void aLinkInPlaceOfTheSystemFilesIsRefused() throws IOException {
    var build = build("linked", "index.js");
    build.write("source/index.js", "");
    Files.createSymbolicLink(build.work.resolve("system"), shared);

    assertThat(build.plan().run("assemble")).as(build.output()).isEqualTo(2);
  }

  @Test
  void laterBuildsOfTheDayAskThePublicRegistryNothing() throws IOException {
    built(build("quiet", "index.js"), "fetch");
    int before = HUB.requestCount();

    var program = built(build("quiet", "index.js"), "fetch");
    var site = build("quiet", "index.html");
    site.environment.put("MANDALA_RUNTIME", "static");
    site.environment.put("MANDALA_WEB_SERVER_IMAGE", site.environment.get("MANDALA_BASE_IMAGE"));

    assertThat(program.file("/etc/base-file").content()).isEqualTo("of the base");
    assertThat(built(site, "fetch").file("/srv/www/index.html").content()).isEqualTo("hello");
    assertThat(HUB.requestsSince(before)).isEmpty();
  }

  @Test
  void theNextDayItIsAskedOnceAndItsSilenceStopsNoBuild() throws Exception {
    built(build("daily", "index.js"), "fetch");
    int before = HUB.requestCount();

    built(build("daily", "index.js").after(Duration.ofDays(1)), "fetch");
    assertThat(HUB.requestsSince(before)).singleElement().asString().contains("/manifests/1");

    HUB.stop();
    try {
      var image = built(build("daily", "index.js").after(Duration.ofDays(3)), "fetch");
      assertThat(image.file("/etc/base-file").content()).isEqualTo("of the base");
    } finally {
      HUB.start();
    }
  }

  @Test
  void theImagesOfBuildpacksComeFromTheMirror() throws IOException {
    var build = build("packs", "index.js");
    build.environment.put("MANDALA_RUNTIME", "buildpacks");
    build.environment.put("MANDALA_BASE_IMAGE", "docker.io/acme/builder:1");
    build.environment.put("MANDALA_IMAGE_MIRROR", REGISTRY.host() + "/mandala");
    build.environment.put("MANDALA_IMAGE", folder.resolve("image").toString());

    assertThat(build.run("fetch")).as(build.output()).isZero();

    assertThat(folder.resolve("image/mandala.local/run/latest/index.json")).exists();
  }

  @Test
  void anImageThatIsNoBuilderIsRefusedWithAnExample() throws IOException {
    var build = build("no-packs", "index.js");
    build.environment.put("MANDALA_RUNTIME", "buildpacks");
    build.environment.put(
        "MANDALA_BASE_IMAGE", REGISTRY.reference("mandala/docker.io/acme/run:1").toString());
    build.environment.put("MANDALA_IMAGE", folder.resolve("image").toString());

    assertThat(build.run("fetch")).as(build.output()).isEqualTo(2);
    assertThat(build.outcome().path("message").asText())
        .contains("is not a Cloud Native Buildpacks builder", "heroku/builder:24");
  }

  private BuildRun build(String project, String file) throws IOException {
    Path own = folder.resolve("build-" + ++builds);
    Path program = Files.createDirectories(own.resolve("program"));
    Files.writeString(program.resolve(file), "hello");
    var build = new BuildRun(REGISTRY, own, "node", project + "/agent-" + builds + ":key");
    build.environment.put("MANDALA_BASE_IMAGE", HUB.reference("library/slim:1").toString());
    build.environment.put(
        "MANDALA_CACHE", REGISTRY.reference(project + "/build_cache:node").toString());
    build.environment.put("MANDALA_CACHE_BYTES", "1000000");
    build.environment.put("MANDALA_INSTALLER", "npm");
    build.pushSource(REGISTRY, program);
    return build.after(Duration.ZERO);
  }

  private ReadImage built(BuildRun build, String step) throws IOException {
    assertThat(build.run(step)).as(build.output()).isZero();
    return ReadImage.of(REGISTRY, Reference.parse(build.outcome().path("image").asText()), folder);
  }
}
