package network.mandala.source.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.plan.BuildPlan;
import network.mandala.source.host.CommandLine;

/** A service while it is planned. Readers fill it in, and the planner completes it. */
final class Service {
  /** As the file calls it. */
  final String name;

  final ObjectNode spec = Json.object();
  final Map<String, String> environment = new TreeMap<>();
  final Set<String> generated = new TreeSet<>();

  /** Names of services and databases. */
  final Set<String> needs = new TreeSet<>();

  final Set<String> hostNames = new TreeSet<>();
  final Set<String> folders = new TreeSet<>();
  final Set<String> buildVariables = new TreeSet<>();
  final Set<Integer> ports = new LinkedHashSet<>();

  /** Where its author reached it on localhost. */
  final Set<String> localPorts = new TreeSet<>();

  String agent;
  String image = "";
  String directory = "";

  /** From the top of the source; empty: none is named. */
  String dockerfile = "";

  /** For a shell. */
  String command = "";

  String buildCommand = "";
  String release = "";

  /** As Compose has them: in place of the image's. */
  List<String> entrypoint = List.of();

  List<String> arguments = List.of();
  boolean published = true;
  boolean worker;
  boolean process;
  BuildPlan build;

  Service(String name) {
    this.name = name;
  }

  boolean isBuilt() {
    return image.isEmpty();
  }

  boolean isBuiltLike(Service other) {
    return image.equals(other.image)
        && directory.equals(other.directory)
        && dockerfile.equals(other.dockerfile);
  }

  String commandLine() {
    return command.isEmpty()
        ? CommandLine.quoted(Stream.concat(entrypoint.stream(), arguments.stream()).toList())
        : command;
  }

  /** The reference to one of its variables. */
  String reference(String variable) {
    return "${{" + agent + "." + variable + "}}";
  }

  /** Takes 512m, 1gb, or a number of bytes. Only more than the default counts. */
  void limitMemory(String amount) {
    var parts =
        Pattern.compile("(\\d{1,12}(?:\\.\\d+)?) ?([kmg]?)i?b?")
            .matcher(amount.toLowerCase(Locale.ROOT));
    long mebibytes =
        parts.matches()
            ? (long)
                (Double.parseDouble(parts.group(1))
                    * Math.pow(1024, List.of("", "k", "m", "g").indexOf(parts.group(2)) - 2))
            : 0;
    if (mebibytes > 512) {
      spec.putObject("resources").put("memoryLimit", mebibytes + "Mi");
    }
  }
}
