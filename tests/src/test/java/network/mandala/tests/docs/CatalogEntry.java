package network.mandala.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.metadata.Key;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * A constant of the catalog of labels and annotations.
 *
 * @param key with a star for the part that varies
 * @param meaning the constant's comment, as Markdown
 */
record CatalogEntry(Class<?> owner, String name, String key, Key use, String meaning) {
  static final String FOLDER = "crds/src/main/java/network/mandala/crds/metadata/";

  static List<CatalogEntry> loadAll() {
    return Stream.of(LabelKeys.class, ResourceAnnotations.class, ObjectAnnotations.class)
        .flatMap(CatalogEntry::load)
        .toList();
  }

  private static Stream<CatalogEntry> load(Class<?> owner) {
    var source = Manual.read(Manual.ROOT.resolve(FOLDER + owner.getSimpleName() + ".java"));
    return Stream.of(owner.getFields())
        .map(
            field -> {
              var use = field.getAnnotation(Key.class);
              assertThat(use).as("@Key of %s", field.getName()).isNotNull();
              return new CatalogEntry(
                  owner, field.getName(), keyOf(field), use, commentOf(field, source.text()));
            });
  }

  private static String keyOf(Field field) {
    try {
      return ((String) field.get(null)).replace("%s", "*").replaceFirst("[-/]$", "$0*");
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String commentOf(Field field, String source) {
    var before = source.substring(0, source.indexOf(" String " + field.getName() + " ="));
    var comment = before.substring(before.lastIndexOf("/**") + 3).split("\\*/", 2);
    assertThat(comment[1]).as("comment of %s", field.getName()).doesNotContain(";", "class ");
    return comment[0]
        .replaceAll("\\s*\n\\s*\\*?\\s*", " ")
        .replaceAll("\\{@code ([^}]*)}", "`$1`")
        .strip();
  }

  String constant() {
    return owner.getSimpleName() + "." + name;
  }

  List<String> objects() {
    return words(use.on());
  }

  List<String> writers() {
    return words(use.writers());
  }

  List<String> readers() {
    return words(use.readers());
  }

  boolean matches(String spelling) {
    return spelling.matches(Pattern.quote(key).replace("*", "\\E.*\\Q"));
  }

  private static List<String> words(String list) {
    return list.isEmpty() ? List.of() : List.of(list.split(" "));
  }

  @Override
  public String toString() {
    return constant();
  }
}
