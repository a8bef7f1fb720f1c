package network.mandala.bridge.v2;

import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import network.mandala.bridge.exec.RunningCommand;
import network.mandala.http.Json;
import network.mandala.http.sse.SseWriter;
import network.mandala.tenant.api.exec.ExecEvent;

/** Writes what a command says as server-sent events. */
record ExecEvents(SseWriter out) implements RunningCommand.Listener {
  @Override
  public void publish(ExecEvent event) throws IOException {
    switch (event) {
      case ExecEvent.Output output -> bytes("output", output.bytes());
      case ExecEvent.Errors errors -> bytes("errors", errors.bytes());
      case ExecEvent.Last last -> {
        // The caller sends the final event.
      }
    }
  }

  @Override
  public void silence() throws IOException {
    out.ping();
  }

  void end(RunningCommand.End end) throws IOException {
    out.event("end", Json.text(Map.of("exitCode", end.exitCode(), "message", end.why())));
  }

  private void bytes(String name, byte[] bytes) throws IOException {
    out.event(name, Json.text(Map.of("data", Base64.getEncoder().encodeToString(bytes))));
  }
}
