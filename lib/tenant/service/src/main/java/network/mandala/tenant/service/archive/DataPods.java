package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import network.mandala.tenant.api.request.Engine;

/**
 * Starts the one-off pods through which data comes and goes. Each call waits until its pod runs.
 */
public interface DataPods {
  /** With the agent's volume and secrets. */
  Shell volume(String agent);

  /** With a database's tools, once its server answers. */
  Shell database(String agent, Engine engine);

  /** Closing ends the pod. */
  interface Shell extends AutoCloseable {
    /** Returns the end of the command's standard error, or fails with it unless it exits with 0. */
    String pipe(List<String> command, InputStream input, OutputStream output) throws IOException;

    /** The same for a command without input, whose output may be large. */
    default String download(List<String> command, OutputStream output) throws IOException {
      return pipe(command, InputStream.nullInputStream(), output);
    }

    @Override
    void close();
  }
}
