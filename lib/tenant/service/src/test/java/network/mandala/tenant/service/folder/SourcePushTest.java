package network.mandala.tenant.service.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.RunChoice;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourcePushTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "true, true, true, false, worker",
    "false, true, true, true, worker",
    "false, true, true, false, web",
    "true, false, true, true, web",
    "true, true, false, true, web"
  })
  void aMainAgentWithoutAPortIsAnnouncedAsAWorker(
      boolean noPort, boolean isMain, boolean inTerminal, boolean isScheduled, String kind)
      throws IOException {
    Files.writeString(folder.resolve("index.js"), "setInterval(() => {}, 1000);");
    var program = new ProgramChoice(null, null, null, null, null, null, noPort ? List.of() : null);
    var run = new RunChoice(isScheduled ? Map.of("cron", "@daily") : null, null, null);
    var lines = new ArrayList<Object>();
    var steps =
        (PushSteps)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PushSteps.class},
                (_, method, arguments) ->
                    method.getName().equals("announcesWorkers")
                        ? inTerminal
                        : lines.add(arguments[1]));

    SourcePush.describe(SourceFolder.of(folder).plan(program), program, run, isMain, steps, "");

    assertThat(lines).contains("Node.js; " + kind + ": node index.js (index.js)");
  }
}
