package network.mandala.source.detect.node;

import java.util.Optional;

/** Expo makes apps for phones, and pages of the same source. */
final class Expo {
  private Expo() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("expo", "react-native")) {
      return Optional.empty();
    }
    if (!project.json().dependsOn("react-native-web")) {
      return Optional.of(
          Production.unusable(
              "This is an app for phones. To show it in a browser as well, install react-dom and react-native-web."));
    }
    boolean singlePage =
        SourceText.value(project.configuration("app", "app.config"), "output")
            .filter("static"::equals)
            .isEmpty();
    return Optional.of(
        Production.pages("dist", singlePage, PackageJson.NAME, "expo export --platform web"));
  }
}
