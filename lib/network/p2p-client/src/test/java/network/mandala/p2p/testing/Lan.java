package network.mandala.p2p.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * Network namespaces on one bridge, with no route to anything else. They have no names, so they go
 * with their processes, also when the test is killed. Without the right to make them, the test is
 * skipped.
 */
public final class Lan implements AutoCloseable {
  private final List<Process> holders = new ArrayList<>();
  private final long bridge;

  public Lan() throws IOException {
    bridge = namespace();
    run(bridge, "ip link add lan type bridge mcast_snooping 0 && ip link set lan up");
  }

  public Machine addMachine() throws IOException {
    var machine = new Machine(namespace(), holders.size());
    run(
        bridge,
        "ip link add %1$s type veth peer name eth0 netns %2$d && ip link set %1$s master lan up"
            .formatted(machine.port, machine.pid));
    run(
        machine.pid,
        "ip link set lo up && ip address add %s/24 dev eth0 && ip link set eth0 up && ip route add default dev eth0"
            .formatted(machine.address));
    return machine;
  }

  @Override
  public void close() {
    holders.forEach(Process::destroy);
  }

  /** One namespace. */
  public final class Machine {
    private final long pid;
    private final String port;
    private final String address;

    private Machine(long pid, int number) {
      this.pid = pid;
      this.port = "port" + number;
      this.address = "10.77.0." + number;
    }

    public String address() {
      return address;
    }

    /** What goes before a command that is to run here. */
    public List<String> prefix() {
      return enter(pid);
    }

    /** A script in the folder that runs the program here. */
    public Path launcher(Path program, Path folder) throws IOException {
      var script =
          Files.createTempFile(
              folder,
              "launcher",
              ".sh",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      return Files.writeString(
          script,
          "#!/bin/sh\nexec %s '%s' \"$@\"\n".formatted(String.join(" ", prefix()), program));
    }

    /** Its packets vanish. Neither side is told. */
    public void partition() throws IOException {
      run(bridge, "ip link set " + port + " nomaster");
    }

    public void heal() throws IOException {
      run(bridge, "ip link set " + port + " master lan");
    }
  }

  private long namespace() throws IOException {
    var holder =
        new ProcessBuilder("sh", "-c", "exec unshare --net sh -c 'echo ready; exec cat'")
            .redirectErrorStream(true)
            .start();
    holders.add(holder);
    var line = holder.inputReader(StandardCharsets.UTF_8).readLine();
    assumeTrue("ready".equals(line), "this user cannot make network namespaces: " + line);
    return holder.pid();
  }

  private static List<String> enter(long pid) {
    return List.of("nsenter", "--net=/proc/" + pid + "/ns/net");
  }

  private static void run(long pid, String script) throws IOException {
    var command = new ArrayList<>(enter(pid));
    command.addAll(List.of("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + script));
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(script + " failed: " + output);
    }
  }
}
