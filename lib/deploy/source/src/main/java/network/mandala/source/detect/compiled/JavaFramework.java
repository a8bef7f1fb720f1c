package network.mandala.source.detect.compiled;

import java.util.Arrays;

/** What tells a program in Java its port. */
enum JavaFramework {
  SPRING_BOOT("spring-?boot|org\\.springframework\\.boot", "-Dserver.port=$PORT"),
  QUARKUS("io\\.quarkus", "-Dquarkus.http.host=0.0.0.0 -Dquarkus.http.port=$PORT"),
  MICRONAUT("io\\.micronaut", "-Dmicronaut.server.port=$PORT"),
  /** It reads its port itself, or it is written out. */
  NONE("", "");

  private final String mark;
  private final String options;

  JavaFramework(String mark, String options) {
    this.mark = mark;
    this.options = options;
  }

  /**
   * @param buildFiles all of them, as one text
   */
  static JavaFramework of(String buildFiles) {
    return Arrays.stream(values())
        .filter(one -> java.util.regex.Pattern.compile(one.mark).matcher(buildFiles).find())
        .findFirst()
        .orElse(NONE);
  }

  /** Options of the virtual machine, with a space behind them. */
  String options() {
    return options.isEmpty() ? "" : options + " ";
  }
}
