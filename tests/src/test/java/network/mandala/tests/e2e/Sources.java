package network.mandala.tests.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Folders of source for agents. */
final class Sources {
  private static final Path EXAMPLES = CommandLine.CHECKOUT.resolve("examples");

  private Sources() {}

  static Path example(String name) {
    return EXAMPLES.resolve(name);
  }

  /** A program that the tests bring along. */
  static Path test(String name) {
    return CommandLine.CHECKOUT.resolve("tests/src/test/resources/e2e").resolve(name);
  }

  /** The shop, with these members in its manifest. */
  static Path shop(Path folder, String members) throws IOException {
    for (var file : List.of("index.js", "package.json")) {
      write(folder.resolve(file), Files.readString(test("shop").resolve(file)));
    }
    return write(
        folder.resolve("agent-manifest.json"),
        "{\"schema\": \"mandala-agent\", \"name\": \"shop\", %s}"
            .formatted(members.replace('\'', '"')));
  }

  /**
   * A Node.js program without dependencies that answers {@code words}; each word is a source of its
   * own, built anew.
   */
  static Path answering(Path folder, String words) {
    return write(
        folder.resolve("index.js"),
        """
        const server = require('node:http').createServer((request, response) => response.end('%s'));
        server.listen(process.env.PORT);
        process.on('SIGTERM', () => server.close());
        """
            .formatted(words));
  }

  /** Returns the folder of the file. */
  static Path write(Path file, String content) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, content);
      return file.getParent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A program without dependencies; with these members in a manifest, if there are any. */
  static Path till(Path folder, String members) throws IOException {
    write(folder.resolve("index.js"), Files.readString(test("till").resolve("index.js")));
    return members.isEmpty()
        ? folder
        : write(
            folder.resolve("agent-manifest.json"),
            "{'schema': 'mandala-agent', 'name': 'till', 'agent': {}, %s}"
                .formatted(members)
                .replace('\'', '"'));
  }
}
