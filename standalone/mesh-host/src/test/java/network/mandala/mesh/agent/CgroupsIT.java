package network.mandala.mesh.agent;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import network.mandala.mesh.log.Log;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only version 1's CPU controller: the others would need the cgroup of whatever runs the tests. */
class CgroupsIT {
  @Test
  void theKernelThrottlesAnInstanceOrTheMeshSaysThatItCannot(@TempDir Path folder)
      throws Exception {
    var cpu =
        Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
            .filter(line -> line.matches("\\d+:cpu[,:].*"))
            .toList();
    var printed = new ArrayList<String>();
    Files.createSymbolicLink(folder.resolve("sh"), Path.of("/bin/sh"));
    Path group;

    try (var cgroups =
        Cgroups.open(
            Path.of("/sys/fs/cgroup"),
            cpu,
            "mandala-mesh-" + UUID.randomUUID(),
            new Log(printed::add, Clock.systemUTC()))) {
      var entries = cgroups.create("busy", new Limits(10, 64));
      if (entries.isEmpty()) {
        assertThat(printed).anyMatch(line -> line.contains("Not limiting cpu"));
        return;
      }
      group = entries.getFirst().getParent();
      var launch =
          new SporeProcess.Launch(
              folder,
              List.of("sh", "-c", "while :; do :; done"),
              Map.of(),
              entries,
              folder.resolve("output"));
      var process = SporeProcess.start(launch, new ReentrantLock());
      try {
        eventually()
            .until(
                () ->
                    Files.readAllLines(group.resolve("cpu.stat")).stream()
                        .anyMatch(line -> line.matches("nr_throttled [1-9]\\d*")));
        assertThat(group.resolve("cgroup.procs")).hasContent(String.valueOf(process.pid()));
      } finally {
        process.stop(Duration.ofSeconds(60));
        cgroups.remove("busy");
      }
    }

    assertThat(group.getParent()).doesNotExist();
  }
}
