package network.mandala.tenant.service.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mandala.tenant.api.request.ProgramChoice;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourcePushTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "true, true, true, worker",
    "false, true, true, web",
    "true, false, true, web",
    "true, true, false, web"
  })
  void aMainAgentWithoutAPortIsAnnouncedAsAWorker(
      boolean noPort, boolean isMain, boolean inTerminal, String kind) throws IOException {
    Files.writeString(folder.resolve("index.js"), "setInterval(() => {}, 1000);");
    var program = new ProgramChoice(null, null, null, null, null, null, noPort ? List.of() : null);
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

    SourcePush.describe(SourceFolder.of(folder).plan(program), program, isMain, steps, "");

    assertThat(lines).contains("Node.js; " + kind + ": node index.js (index.js)");
  }
}
