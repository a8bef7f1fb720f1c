package network.mandala.builder;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Passes connections at the pod's address on to a program that listens on localhost alone. */
record Forwarder(InetAddress address, int port) {
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final String LISTENING = "0A";
  private static final int BACKLOG = 1024;

  /** Waits until the program listens, and ends if others can reach it there. */
  int run(PrintStream out) {
    try {
      while (true) {
        var listeners = listeners();
        if (listeners.stream()
            .anyMatch(listener -> listener.isAnyLocalAddress() || listener.equals(address))) {
          return ExitCode.OK;
        }
        if (!listeners.isEmpty()) {
          out.println("Forwarding port " + port + " to " + listeners.getFirst().getHostAddress());
          serve(listeners.getFirst());
        }
        Thread.sleep(PAUSE);
      }
    } catch (IOException e) {
      out.println("Cannot forward: " + e.getMessage());
      return ExitCode.BUG;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return ExitCode.OK;
    }
  }

  /** Returns when the program no longer listens, so that the pod's probes fail too. */
  private void serve(InetAddress program) throws IOException {
    try (var server = new ServerSocket(port, BACKLOG, address)) {
      while (true) {
        var caller = server.accept();
        try {
          var callee = new Socket(program, port);
          Thread.ofVirtual().start(() -> relay(caller, callee));
        } catch (IOException _) {
          caller.close();
          return;
        }
      }
    }
  }

  private static void relay(Socket caller, Socket callee) {
    try (caller;
        callee) {
      Thread.ofVirtual().start(() -> copy(caller, callee));
      copy(callee, caller);
    } catch (IOException _) {
      // Both are closed as far as they can be.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (Closeable _ = to::shutdownOutput) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // One side has left, which ends the other's stream.
    }
  }

  /** The kernel writes an address as 32-bit words in the machine's order. */
  private List<InetAddress> listeners() throws IOException {
    var found = new ArrayList<InetAddress>();
    for (var table :
        Stream.of("/proc/net/tcp", "/proc/net/tcp6").map(Path::of).filter(Files::exists).toList()) {
      for (var line : Files.readAllLines(table)) {
        var fields = line.strip().split("[\\s:]+");
        if (fields[5].equals(LISTENING) && Integer.parseInt(fields[2], 16) == port) {
          var words = ByteBuffer.wrap(HexFormat.of().parseHex(fields[1]));
          var bytes = ByteBuffer.allocate(words.capacity()).order(ByteOrder.nativeOrder());
          bytes.asIntBuffer().put(words.asIntBuffer());
          found.add(InetAddress.getByAddress(bytes.array()));
        }
      }
    }
    return found;
  }
}
