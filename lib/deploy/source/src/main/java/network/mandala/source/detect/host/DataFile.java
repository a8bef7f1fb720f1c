package network.mandala.source.detect.host;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import network.mandala.http.JsonFault;
import network.mandala.plan.PlanRefused;
import network.mandala.source.SourceFiles;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads JSON, TOML and YAML as people write them, with comments and commas too many. */
public final class DataFile {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();
  private static final TomlMapper TOML = new TomlMapper();
  private static final LoadSettings YAML =
      LoadSettings.builder().setAllowDuplicateKeys(true).build();

  private DataFile() {}

  /**
   * The content as a tree; what is not in it is a missing node.
   *
   * @param name tells the format by its ending
   * @throws Unreadable when the text is not of that format
   */
  public static JsonNode parse(String name, String text) throws Unreadable {
    try {
      JsonNode tree;
      if (name.endsWith(".toml")) {
        tree = TOML.readTree(text);
      } else if (name.endsWith(".yaml") || name.endsWith(".yml")) {
        tree = JSON.valueToTree(new Load(YAML).loadFromString(text));
      } else {
        tree = JSON.readTree(text);
      }
      return tree == null ? MissingNode.getInstance() : tree;
    } catch (JsonProcessingException wrong) {
      var place = wrong.getLocation();
      throw new Unreadable(
          name + line(place == null ? 0 : place.getLineNr()) + JsonFault.words(wrong));
    } catch (MarkedYamlEngineException wrong) {
      int line = wrong.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
      throw new Unreadable(name + line(line) + wrong.getProblem());
    } catch (StackOverflowError _) {
      throw new Unreadable(name + ": it contains itself, or has too many levels");
    } catch (YamlEngineException | IllegalArgumentException wrong) {
      throw new Unreadable(
          name + ": " + String.valueOf(wrong.getMessage()).lines().findFirst().orElse(""));
    }
  }

  /** Reads a file that a build depends on, and refuses one that is not of its format. */
  public static JsonNode read(SourceFiles files, String path) {
    try {
      return parse(path, files.text(path).orElse(""));
    } catch (Unreadable wrong) {
      throw PlanRefused.invalid("%s.", wrong.getMessage());
    }
  }

  private static String line(int number) {
    return number == 0 ? ": " : ", line " + number + ": ";
  }

  /** The text is not what the name of the file says. */
  public static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1;

    Unreadable(String message) {
      super(message);
    }
  }
}
