package network.mandala.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mandala.mesh.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class RunOptionsTest {
  private static final String DIGEST = "ab".repeat(32);

  private final OptionReader in = new OptionReader();

  private RunSettings read(String options) {
    return CommandLine.populateCommand(new RunOptions(), options.split(" ")).read(in);
  }

  @Test
  void theDefaultsAreThoseOfTheMyceliumMesh() {
    var settings = read("-app billing -digest=" + DIGEST);

    assertThat(in.problems()).isEmpty();
    assertThat(settings.request())
        .containsExactly(
            new Message.Plan("billing", DIGEST, 2, 6, 0),
            new Message.Budget("billing", 6, 1000, 512));
    assertThat(settings.edge().getPort()).isEqualTo(8080);
    assertThat(settings.agents().count()).isEqualTo(3);
    assertThat(settings.agents().warmup()).isEqualTo(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @CsvSource({"-instances 1, 1, 3", "-instances 1 -max-instances 4, 4, 4"})
  void aSingleInstanceGrowsOnlyOnRequest(String options, int max, int budget) {
    assertThat(read(options + " -app a -digest " + DIGEST).request())
        .containsExactly(
            new Message.Plan("a", DIGEST, 1, max, 0), new Message.Budget("a", budget, 1000, 512));
  }

  @Test
  void allWrongOptionsAreNamedAtOnce() {
    read("-app ../x -digest abc -instances many -nodes 0 -edge 8080 -warmup 2 -trust x");

    assertThat(in.problems())
        .map(problem -> problem.split(" ")[0])
        .containsExactlyInAnyOrder(
            "-app", "-digest", "-instances", "-nodes", "-edge", "-warmup", "-trust");
  }

  @ParameterizedTest
  @CsvSource({
    "-app billing, -digest must be",
    "-edge :65536, -edge must be",
    "-isolation yes, -isolation must be",
    "-instances 3 -max-instances 2, -max-instances must be a whole number from 3",
    "-file pom.xml, -file must be PATH=FILE",
    "-file /a=pom.xml, need -app",
    "-file /a=absent, a local file that you can read",
    "-file /a=src, a local file that you can read",
    "-file /a=pom.xml -file /a=pom.xml, twice",
    "-file /a=pom.xml -file /a/b=pom.xml, both a file and the folder",
    "-file /app/../a=pom.xml, is not an absolute path",
    "-file /etc/ld.so.preload=pom.xml, is reserved",
    "-file /a=/dev/zero, at most 512 KiB",
    "-warmup 2h, at most 1h",
    "-peer other:4001, need -listen",
    "-listen :4001, -listen must be IP:PORT",
    "-listen 192.0.2.1:4001, -listen needs -trust KEY",
    "-listen 192.0.2.1:4001, -listen needs -trust-peer ID",
    "-listen 192.0.2.1:4001 -trust-peer me, -trust-peer must be",
    "-listen 192.0.2.1:4001 -edge 127.0.0.1:80, -edge must have no IP address or that of -listen"
  })
  void aWrongOptionGetsItsRightForm(String options, String problem) {
    read(options);

    assertThat(in.problems()).anyMatch(it -> it.contains(problem));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0s, 0", "500ms, 500", "1.5s, 1500", "1m30s, 90000"})
  void durationsAreThoseOfGo(String text, long millis) {
    assertThat(in.duration("-warmup", text)).isEqualTo(Duration.ofMillis(millis));
    assertThat(in.problems()).isEmpty();
  }
}
