package network.mandala.terminal.file;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;

/**
 * A JSON file in the configuration folder. Several processes may change it at once; within a
 * process it is for one thread.
 *
 * @param empty its content while there is no file
 * @param remedy what a person can do about a damaged file
 */
public record ConfigFile<T>(Path path, Class<T> type, T empty, String remedy) {

  public T read() {
    try {
      T content =
          Json.PLAIN
              .readerFor(type)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(Files.readAllBytes(path));
      return content == null ? empty : content;
    } catch (NoSuchFileException none) {
      return empty;
    } catch (JsonProcessingException e) {
      throw new Failure("the file " + path + " is damaged: " + remedy, e);
    } catch (IOException e) {
      throw new Failure("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  public void update(UnaryOperator<T> change) {
    write(() -> change.apply(read()));
  }

  /** Also replaces a damaged file. */
  public void replace(T content) {
    write(() -> content);
  }

  /** Readers see the old content or the new one. */
  private void write(Supplier<T> content) {
    try {
      ConfigFolder.make(path.getParent());
      try (var lock = FileChannel.open(path.resolveSibling(".lock"), CREATE, WRITE);
          var _ = lock.lock()) {
        var bytes = Json.PLAIN.writerWithDefaultPrettyPrinter().writeValueAsBytes(content.get());
        var temporary =
            Files.createTempFile(path.getParent(), path.getFileName().toString(), ".new");
        Files.write(temporary, bytes);
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new Failure("cannot write " + path + ": " + e.getMessage(), e);
    }
  }
}
