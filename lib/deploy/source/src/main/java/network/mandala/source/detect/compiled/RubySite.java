package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.plan.Site;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.DataFile;

/**
 * A site that a program in Ruby makes.
 *
 * @param build the command that makes it
 * @param gems that it needs when there is no Gemfile
 */
record RubySite(String build, Site site, List<String> gems) {
  private static final String CONFIG = "_config.yml";

  static Optional<RubySite> of(SourceFiles files, Gems gems) {
    if (isJekyll(files, gems)) {
      return Optional.of(jekyll(files));
    }
    if (gems.has("middleman")) {
      return Optional.of(
          new RubySite(
              "bundle exec middleman build", new Site("build", false, "Gemfile"), List.of()));
    }
    return Optional.empty();
  }

  static boolean isJekyll(SourceFiles files, Gems gems) {
    if (files.has("config.ru") || files.has("config/application.rb")) {
      return false;
    }
    return gems.has("jekyll", "github-pages")
        || gems.file().isEmpty()
            && files.has(CONFIG)
            && (files.hasFolder("_posts")
                || files.hasFolder("_layouts")
                || files.first("index.md", "README.md", "index.markdown").isPresent());
  }

  private static RubySite jekyll(SourceFiles files) {
    var config = DataFile.read(files, CONFIG);
    String folder = config.path("destination").asText("_site").replaceFirst("^\\./", "");
    var gems = new ArrayList<>(List.of("jekyll"));
    if (config.hasNonNull("theme")) {
      gems.add(config.path("theme").asText());
    }
    if (config.hasNonNull("remote_theme")) {
      gems.add("jekyll-remote-theme");
    }
    config.path("plugins").forEach(plugin -> gems.add(plugin.asText()));
    // On other hosts the site may lie under the name of its repository; here it lies at the top.
    return new RubySite(
        "JEKYLL_ENV=production bundle exec jekyll build --baseurl ''",
        new Site(folder, false, files.has(CONFIG) ? CONFIG : "Gemfile"),
        gems.stream().filter(gem -> gem.matches("[\\w.-]+")).distinct().toList());
  }
}
