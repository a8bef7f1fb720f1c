package network.mandala.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.exec.PodShell;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.exec.CommandPipe;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Forwards a local port to a database, with one command in a pod for each connection. */
@Command(
    name = "tunnel",
    description =
        "Makes a database reachable at 127.0.0.1 until Ctrl-C, and prints its URL with the password.")
final class TunnelCommand implements Runnable {
  private static final int CHECK_MILLIS = 10_000;

  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The local port (default: a free one).")
  private int port;

  @Override
  public void run() {
    var console = output.console();
    try (var server = listen();
        var at = target.open();
        var pod =
            new DatabaseRequests(at.project(reference.project()), reference, console).tools()) {
      var shell = pod.await(console, reference.timeout());
      var inside = new ByteArrayOutputStream();
      shell.pipe(List.of("printenv", "DATABASE_URL"), CommandPipe.Input.NONE, inside);
      var url =
          inside
                  .toString(UTF_8)
                  .strip()
                  .replaceFirst("@[^/]+", "@127.0.0.1:" + server.getLocalPort())
              // The replica set names a host that only the cluster knows.
              + (reference.engine() == Engine.MONGO ? "&directConnection=true" : "");
      console.line(() -> url, Map.of("url", url, "port", server.getLocalPort()));
      server.setSoTimeout(CHECK_MILLIS);
      while (true) {
        try {
          var connection = server.accept();
          Thread.ofVirtual().start(() -> forward(shell, connection, console));
        } catch (SocketTimeoutException _) {
          if (!pod.isRunning()) {
            throw new IOException("its pod has ended; open it again");
          }
        }
      }
    } catch (IOException e) {
      throw new Failure("the tunnel was cut off: " + Failure.words(e), e);
    }
  }

  private ServerSocket listen() {
    try {
      return new ServerSocket(port, 0, InetAddress.ofLiteral("127.0.0.1"));
    } catch (IOException | IllegalArgumentException e) {
      throw new Failure(
          "cannot listen on port %d (%s): give another --port".formatted(port, e.getMessage()), e);
    }
  }

  private static void forward(PodShell shell, Socket connection, Console console) {
    try (connection) {
      connection.setTcpNoDelay(true);
      var in = connection.getInputStream();
      shell.pipe(
          DatabaseRequests.tool("tunnel", List.of()),
          out -> {
            var buffer = new byte[256 << 10];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
              out.write(buffer, 0, count);
              out.flush();
            }
          },
          connection.getOutputStream());
    } catch (IOException | TenantError e) {
      console.progress("a connection through the tunnel has ended: " + e.getMessage());
    }
  }
}
