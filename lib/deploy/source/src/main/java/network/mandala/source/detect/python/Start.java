package network.mandala.source.detect.python;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Process;
import network.mandala.plan.Step;

/**
 * How a program is started.
 *
 * @param others what can run beside it
 * @param server what serves it, when it does not do that itself
 * @param builds what has to be made for it beforehand
 * @param port where it listens whatever it is told
 */
record Start(
    Process process,
    List<Process> others,
    Optional<WebServer> server,
    List<Step> builds,
    Map<String, String> environment,
    Optional<Found<Integer>> port,
    List<String> notes) {

  static Start of(String command, String from) {
    return new Start(
        Process.web(new Found<>(command, from)),
        List.of(),
        Optional.empty(),
        List.of(),
        Map.of(),
        Optional.empty(),
        List.of());
  }

  List<Process> processes() {
    return Stream.concat(Stream.of(process), others.stream()).toList();
  }

  Start beside(List<Process> more) {
    return new Start(process, more, server, builds, environment, port, notes);
  }

  Start by(WebServer other) {
    return new Start(process, others, Optional.of(other), builds, environment, port, notes);
  }

  Start building(List<Step> steps) {
    return new Start(process, others, server, steps, environment, port, notes);
  }

  Start with(Map<String, String> variables) {
    return new Start(process, others, server, builds, variables, port, notes);
  }

  Start at(Optional<Found<Integer>> literal) {
    return new Start(process, others, server, builds, environment, literal, notes);
  }

  Start withoutListening() {
    var worker = Process.worker(new Found<>(process.command(), process.from()));
    return new Start(worker, others, server, builds, environment, Optional.empty(), notes);
  }

  Start noting(String... more) {
    var all = Stream.concat(notes.stream(), Stream.of(more)).toList();
    return new Start(process, others, server, builds, environment, port, all);
  }
}
