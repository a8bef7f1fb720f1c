package network.mandala.operator.images;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** An entry of public-images.yaml, which explains the fields. */
record PublicImage(
    List<String> images,
    List<String> sources,
    String standIn,
    String user,
    Map<String, Integer> users,
    Map<String, String> variables,
    List<String> volumes,
    String workingDir,
    Boolean entrypoint,
    String shell,
    List<String> has,
    List<String> lacks,
    String unlike) {

  PublicImage {
    images =
        images.stream()
            .map(name -> name.contains("/") ? name : "docker.io/library/" + name)
            .toList();
    user = Objects.requireNonNullElse(user, "");
    users = Objects.requireNonNullElse(users, Map.of());
    variables = Objects.requireNonNullElse(variables, Map.of());
    volumes = Objects.requireNonNullElse(volumes, List.of());
    workingDir = Objects.requireNonNullElse(workingDir, "");
    shell = Objects.requireNonNullElse(shell, "dash");
    has = Objects.requireNonNullElse(has, List.of());
    lacks = Objects.requireNonNullElse(lacks, List.of());
  }

  static List<PublicImage> loadAll() throws IOException {
    var table = PublicImage.class.getResource("/public-images.yaml");
    try (var in = table.openStream()) {
      return List.of(new YAMLMapper().readValue(in, PublicImage[].class));
    }
  }
}
