package network.mandala.tenant.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.registry.artifact.Folders;
import network.mandala.registry.artifact.Limits;

/** Lends an empty folder, and deletes it afterward. */
public interface Scratch {
  Scratch TEMPORARY =
      new Scratch() {
        @Override
        public <T> T use(Work<T> work) throws IOException {
          return Scratch.in(Files.createTempDirectory("mandala-source-"), Limits.DEFAULT, work);
        }
      };

  /** What is done in the folder, with the provider's limits for a source. */
  @FunctionalInterface
  interface Work<T> {
    T run(Path folder, Limits limits) throws IOException;
  }

  <T> T use(Work<T> work) throws IOException;

  static <T> T in(Path folder, Limits limits, Work<T> work) throws IOException {
    try {
      return work.run(folder, limits);
    } finally {
      Folders.delete(folder);
    }
  }
}
