package network.mandala.peer.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A TOML file of settings, with sections or without. */
public final class ConfigFile {
  private static final int MAX_BYTES = 1 << 20;

  private final Path file;
  private final Consumer<String> problems;
  private final List<Assignment> assignments = new ArrayList<>();

  private ConfigFile(Path file, Consumer<String> problems) {
    this.file = file;
    this.problems = problems;
  }

  /**
   * @throws InvalidConfig if it cannot be read as TOML
   */
  static List<Assignment> load(Path file, Consumer<String> problems) {
    var reader = new ConfigFile(file, problems);
    for (var member : reader.parse().properties()) {
      var name = member.getKey();
      if (!member.getValue().isObject()) {
        reader.add("", name, member.getValue());
      } else if (Stream.of(Setting.values()).anyMatch(setting -> setting.section().equals(name))) {
        member
            .getValue()
            .properties()
            .forEach(entry -> reader.add(name, entry.getKey(), entry.getValue()));
      } else {
        problems.accept("%s: the section [%s] is not supported; remove it".formatted(file, name));
      }
    }
    return reader.assignments;
  }

  private JsonNode parse() {
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new InvalidConfig(file + " is larger than 1 MiB; is it the right file?");
      }
      var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return new TomlMapper().readTree(text.replaceFirst("^\uFEFF", ""));
    } catch (NoSuchFileException e) {
      throw new InvalidConfig(
          "there is no file %s; create it with: mvp-node init %<s".formatted(file));
    } catch (CharacterCodingException e) {
      throw new InvalidConfig(file + " is not UTF-8; save it in that encoding");
    } catch (JsonProcessingException e) {
      var place = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
      throw new InvalidConfig(
          "%s%s: invalid TOML: %s".formatted(file, place, e.getOriginalMessage()));
    } catch (IOException e) {
      throw new InvalidConfig(
          file + " cannot be read; check that it is a file and that you may read it");
    }
  }

  private void add(String section, String key, JsonNode value) {
    var origin = file + ": " + (section.isEmpty() ? key : section + "." + key);
    var setting = find(section, key).orElse(null);
    if (setting == null) {
      problems.accept(
          origin
              + find("", key)
                  .map(known -> " belongs in the section [%s]".formatted(known.section()))
                  .orElse(" is no setting; mvp-node info lists them"));
    } else if (setting.rule().shape() == Rule.Shape.LIST && value.isArray()) {
      var items = value.valueStream().map(JsonNode::asText).toList();
      assignments.add(new Assignment(setting, Assignment.Source.FILE, origin, items));
    } else if (value.isValueNode()) {
      assignments.add(Assignment.ofText(setting, Assignment.Source.FILE, origin, value.asText()));
    } else {
      problems.accept(origin + " must be " + setting.rule().expected());
    }
  }

  private static Optional<Setting> find(String section, String key) {
    return Stream.of(Setting.values())
        .filter(setting -> section.isEmpty() || setting.section().equals(section))
        .filter(setting -> setting.key().equals(key) || setting.path().equals(section + "." + key))
        .findFirst();
  }

  /** A file with sections that has all of these settings, each with its description. */
  public static String render(Function<Setting, List<String>> values) {
    var text = new StringBuilder("# Settings of mvp-node. Variables and options override them.\n");
    var section = "";
    for (var setting : Setting.values()) {
      if (!setting.section().equals(section)) {
        section = setting.section();
        text.append("\n[").append(section).append("]\n");
      }
      var given = values.apply(setting);
      boolean isUnset = given.isEmpty() && setting.rule().shape() != Rule.Shape.LIST;
      text.append("# ").append(setting.description()).append('\n');
      text.append(isUnset ? "# " : "").append(setting.keyInSection()).append(" =");
      text.append(isUnset ? "" : " " + literal(setting.rule().shape(), given)).append('\n');
    }
    return text.toString();
  }

  private static String literal(Rule.Shape shape, List<String> values) {
    return switch (shape) {
      case NUMBER, SWITCH -> values.getFirst();
      case TEXT -> quoted(values.getFirst());
      case LIST -> "[" + String.join(", ", values.stream().map(ConfigFile::quoted).toList()) + "]";
    };
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
