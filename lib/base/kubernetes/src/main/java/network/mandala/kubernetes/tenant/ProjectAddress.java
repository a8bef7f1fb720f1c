package network.mandala.kubernetes.tenant;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import network.mandala.crds.format.Formats;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;

/**
 * The readable label that stands beside a project's ID in host names, such as shop-k7x2p4. It is an
 * annotation, because a field of the spec would keep an installation from being rolled back.
 *
 * @param label empty if the project has none
 * @param isMain whether it is the address that people are shown and programs are told
 */
public record ProjectAddress(String label, boolean isMain) {

  public static final ProjectAddress NONE = new ProjectAddress("", false);

  /** With the suffix, a label is no longer than an ID. */
  private static final int MAX_STEM = 25;

  private static final String LETTERS = "ghjkmnpqrstvwxz";

  private static final String DIGITS = "23456789";
  private static final int PAIRS = 3;
  private static final Pattern LABEL = Pattern.compile(Formats.ADDRESS_LABEL);

  public static ProjectAddress of(Project project) {
    var metadata = project.getMetadata();
    var words =
        Optional.ofNullable(metadata.getAnnotations())
            .map(all -> all.get(ResourceAnnotations.ADDRESSES))
            .map(text -> List.of(text.split(" ", -1)))
            .orElse(List.of());
    int id = words.indexOf(metadata.getName());
    return words.size() == 2 && id >= 0 && isLabel(words.get(1 - id))
        ? new ProjectAddress(words.get(1 - id), id == 1)
        : NONE;
  }

  /** A Project may have such a name too. The ledger gives it to whoever asks first. */
  public static boolean isLabel(String name) {
    return LABEL.matcher(name).matches();
  }

  /**
   * The suffix is random and no part of the ID, which a tenant can steer by its idempotency key. If
   * a restore loses a label, a new project of the same name draws it with a chance of 1 in
   * 1,728,000.
   *
   * @param displayName may be null
   */
  public static String drawLabel(String displayName, RandomGenerator random) {
    var words =
        Normalizer.normalize(Objects.toString(displayName, ""), Normalizer.Form.NFKD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", " ")
            .strip();
    var stem = words.substring(0, Math.min(words.length(), MAX_STEM)).strip().replace(' ', '-');
    var label = new StringBuilder(stem.isEmpty() ? "project" : stem).append('-');
    for (int i = 0; i < PAIRS; i++) {
      label.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
      label.append(DIGITS.charAt(random.nextInt(DIGITS.length())));
    }
    return label.toString();
  }

  /** All that stand for the project in host names, the main one first. */
  public List<String> labels(String project) {
    if (label.isEmpty()) {
      return List.of(project);
    }
    return isMain ? List.of(label, project) : List.of(project, label);
  }

  public Map<String, String> annotation(String project) {
    return Map.of(ResourceAnnotations.ADDRESSES, String.join(" ", labels(project)));
  }
}
