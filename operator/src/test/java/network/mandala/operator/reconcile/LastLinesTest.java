package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LastLinesTest {
  @Test
  void haveNoColorsOrOtherTerminalCodes() {
    var log = "\033[2m12:00\033[0m [\033[31;1merror\033[0m]\tno password\007\n\033[2K\n\033cend";

    assertThat(LastLines.excerpt(log, 10)).isEqualTo("12:00 [error]\tno password\ncend");
  }

  @Test
  void showTheErrorOfNodeWithoutThePlacesBelowIt() {
    var log =
        """
        /app/boats.js:3
          throw new HarbourError('the harbour is closed');
          ^

        HarbourError [Closed]: the harbour is closed
            at open (/app/boats.js:3:9)
            at Object.<anonymous> (/app/index.js:6:8)
            at Module._compile (node:internal/modules/cjs/loader:1781:14)
            at Module._extensions..js (node:internal/modules/cjs/loader:1913:10)
            at Module.load (node:internal/modules/cjs/loader:1505:32)
            at Module._load (node:internal/modules/cjs/loader:1309:12)
            at wrapModuleLoad (node:internal/modules/cjs/loader:254:19)
            at node:internal/main/run_main_module:36:49 {
          code: 'Closed'
        }

        Node.js v22.22.3
        """;

    assertThat(LastLines.of(log))
        .isEqualTo(
            """
             Its last lines were:
            /app/boats.js:3
              throw new HarbourError('the harbour is closed');
              ^
            HarbourError [Closed]: the harbour is closed
            {
              code: 'Closed'
            }
            Node.js v22.22.3""");
  }

  @Test
  void showTheErrorOfJavaWithoutThePlacesBelowIt() {
    assertThat(
            LastLines.of(
                "Exception in thread \"main\" java.lang.IllegalStateException: no boat\n"
                    + "\tat bay.Ferry.main(Ferry.java:5)\n"
                    + "Caused by: java.io.IOException: no water\n"
                    + "\t... 12 more\n"))
        .isEqualTo(
            " Its last lines were:\n"
                + "Exception in thread \"main\" java.lang.IllegalStateException: no boat\n"
                + "Caused by: java.io.IOException: no water");
  }

  @Test
  void beginWithTheErrorWhenMuchIsWrittenAfterIt() {
    var after =
        IntStream.rangeClosed(1, 12).mapToObj(i -> "hint " + i).collect(Collectors.joining("\n"));

    assertThat(LastLines.of("started\nValueError: no boat\n" + after))
        .startsWith(" Its last lines were:\nValueError: no boat\n...\nhint 3\n")
        .endsWith("\nhint 12");
  }

  @Test
  void showTheErrorOfAnInstallScriptWithoutItsStack() {
    var log =
        """
        npm error gyp ERR! stack Error: `make` failed with exit code: 2
        npm error gyp ERR! stack     at ChildProcess.onExit (/app/build.js:194:23)
        npm error [error] cwd /app/node_modules/boat
        npm error     at maybeClose (node:internal/child_process:1124:16)
        npm error [error] not ok
        """;

    assertThat(LastLines.excerpt(log, 2))
        .isEqualTo(
            """
            npm error gyp ERR! stack Error: `make` failed with exit code: 2
            ...
            npm error [error] cwd /app/node_modules/boat
            npm error [error] not ok""");
  }

  @Test
  void keepTheTracebackOfPython() {
    var log =
        "Traceback (most recent call last):\n  File \"/app/bot.py\", line 2, in <module>\nKeyError: 'TOKEN'";

    assertThat(LastLines.of(log)).isEqualTo(" Its last lines were:\n" + log);
  }

  @Test
  void sayThatThereAreNone() {
    assertThat(LastLines.of(null)).isEqualTo(" It wrote nothing.");
    assertThat(LastLines.of(" \n")).isEqualTo(" It wrote nothing.");
  }
}
