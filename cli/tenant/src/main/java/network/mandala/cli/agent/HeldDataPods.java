package network.mandala.cli.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.database.ArchivedDatabase;
import network.mandala.cli.exec.HeldPod;
import network.mandala.cli.exec.PodShell;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.archive.DataPods;
import network.mandala.terminal.Console;

/** Holds the pods of an export or an import for as long as the command needs them. */
record HeldDataPods(ProjectApi project, Console console, TimeoutOption timeout)
    implements DataPods {
  @Override
  public Shell volume(String agent) {
    return await(HeldPod.ofVolume(project, agent));
  }

  @Override
  public Shell database(String agent, Engine engine) {
    new ArchivedDatabase(project, agent, engine, console, timeout).awaitReady();
    return await(new HeldPod(project, agent, engine));
  }

  private Shell await(HeldPod pod) {
    try {
      return new Held(pod, pod.await(console, timeout.duration()));
    } catch (RuntimeException e) {
      pod.close();
      throw e;
    }
  }

  private record Held(HeldPod pod, PodShell shell) implements Shell {
    @Override
    public String pipe(List<String> command, InputStream input, OutputStream output)
        throws IOException {
      return shell.pipe(command, input::transferTo, output);
    }

    @Override
    public void close() {
      pod.close();
    }
  }
}
