package network.mandala.llama;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.llama.MemoryFiles.Memory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryFilesTest {
  @TempDir Path root;

  @BeforeEach
  void aMachine() throws IOException {
    write("proc/meminfo", "MemTotal:     1000 kB\nMemFree:    10 kB\nMemAvailable:    600 kB\n");
  }

  @Test
  void withoutALimitTheMachineCounts() throws IOException {
    write("proc/self/cgroup", "0::/a\n");
    write("sys/fs/cgroup/a/memory.max", "max\n");

    assertThat(new MemoryFiles(root).read()).contains(new Memory(1_024_000, 614_400));
  }

  @Test
  void theLimitOfAParentCountsAndItsPageCacheIsAvailable() throws IOException {
    write("proc/self/cgroup", "0::/a/b\n");
    write("sys/fs/cgroup/a/b/memory.max", "max\n");
    write("sys/fs/cgroup/a/memory.max", "5000\n");
    write("sys/fs/cgroup/a/memory.current", "4900\n");
    write("sys/fs/cgroup/a/memory.stat", "anon 1900\ninactive_file 2000\nactive_file 1000\n");

    assertThat(new MemoryFiles(root).read()).contains(new Memory(5000, 3100));
  }

  @Test
  void aContainerOfTheFirstVersionSeesItsGroupAtTheMountPoint() throws IOException {
    write("proc/self/cgroup", "4:memory:/docker/abc\n1:cpu:/\n0::/\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "5000\n");
    write("sys/fs/cgroup/memory/memory.usage_in_bytes", "4000\n");
    write("sys/fs/cgroup/memory/memory.stat", "inactive_file 1\ntotal_inactive_file 500\n");

    assertThat(new MemoryFiles(root).read()).contains(new Memory(5000, 1500));
  }

  @Test
  void withoutProcNothingIsKnown() {
    assertThat(new MemoryFiles(root.resolve("other")).read()).isEmpty();
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }
}
