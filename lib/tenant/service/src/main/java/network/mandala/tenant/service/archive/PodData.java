package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.service.portable.PortableAgent;
import org.apache.commons.io.output.CountingOutputStream;

/**
 * Streams the data of an agent out of a one-off pod and into it. It knows no archive.
 *
 * @param blocks how many of 64 KiB one command may print
 */
public record PodData(DataPods.Shell shell, int blocks) {

  /** A quarter of what a bridge allows by default. */
  public PodData(DataPods.Shell shell) {
    this(shell, 4096);
  }

  /** Writes the volume as a tar.gz. Returns the packer's lines about flaws. */
  public List<String> readVolume(OutputStream out) throws IOException {
    var script = "cd \"${%s:?}\" && LC_ALL=C exec perl -e \"$1\"".formatted(VolumeTools.FOLDER);
    return read(shell(script, VolumeTools.packer()), out).lines().toList();
  }

  /** Writes a database's dump in gzip. */
  public void readDump(OutputStream out) throws IOException {
    read(shell("eval \"$DATABASE_TOOLS\"", "export"), out);
  }

  /**
   * Replaces all files of the volume. Returns whether they have their owners.
   *
   * @param spec the agent's, which says whether the pod's user is that of the program
   */
  public boolean writeVolume(InputStream archive, JsonNode spec) throws IOException {
    return unpack(archive, spec, "replace");
  }

  /** The same, but files that the archive lacks stay. */
  boolean addToVolume(InputStream archive, JsonNode spec) throws IOException {
    return unpack(archive, spec, "add");
  }

  private boolean unpack(InputStream archive, JsonNode spec, String mode) throws IOException {
    var answer = new ByteArrayOutputStream();
    boolean isUserUnknown = !spec.hasNonNull("runAsUser") && PortableAgent.mayHaveOwnUser(spec);
    shell.pipe(shell(script("unpack.sh"), isUserUnknown ? "group" : "user", mode), archive, answer);
    return answer.size() > 0;
  }

  /** The pod's variables, which are named as {@link VolumeTools} says. */
  public Map<String, String> readVariables() throws IOException {
    var variables = new TreeMap<String, String>();
    for (var entry : text(List.of("env", "-0")).split("\0", -1)) {
      int equals = entry.indexOf('=');
      if (equals > 0) {
        variables.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    return variables;
  }

  String read(List<String> program, OutputStream out) throws IOException {
    var script = script("output.sh");
    var folder =
        text(Stream.concat(shell(script, "start").stream(), program.stream()).toList()).strip();
    var counted = new CountingOutputStream(out);
    for (long before = -1; counted.getByteCount() > before; ) {
      before = counted.getByteCount();
      shell.download(shell(script, "read", folder, String.valueOf(blocks)), counted);
    }
    return shell.pipe(
        shell(script, "end", folder),
        InputStream.nullInputStream(),
        OutputStream.nullOutputStream());
  }

  String text(List<String> command) throws IOException {
    var answer = new ByteArrayOutputStream();
    shell.download(command, new LimitedOutput(answer, 2 << 20));
    return answer.toString(UTF_8);
  }

  private static List<String> shell(String script, String... arguments) {
    return Stream.concat(Stream.of("/bin/sh", "-c", script, "sh"), Stream.of(arguments)).toList();
  }

  static String script(String name) throws IOException {
    try (var in = PodData.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
