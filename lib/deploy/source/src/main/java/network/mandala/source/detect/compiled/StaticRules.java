package network.mandala.source.detect.compiled;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Site;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;

/** Pages that are shown as they are. */
public final class StaticRules implements LanguageRules {
  private static final String STATICFILE = "Staticfile";
  private static final String PAGE = "index.html";
  private static final Pattern ROOT = Pattern.compile("(?m)^\\s*root:\\s*['\"]?([^'\"\\s#]+)");
  private static final Pattern ALL_TO_PAGE =
      Pattern.compile("(?m)^\\s*(?:pushstate:\\s*enabled|/\\*\\s+/(?:index\\.html)?\\s+200)");

  /** What a framework of the browser fills in. */
  private static final Pattern EMPTY_PAGE =
      Pattern.compile("<(?:div|main)\\s+id=[\"']?(?:root|app)[\"']?[^>]*>\\s*</|<app-root");

  /** Where tools and people put pages that are ready. */
  private static final List<String> FOLDERS =
      List.of("public", "dist", "build", "_site", "out", "site", "www", "html", "docs");

  @Override
  public boolean recognize(SourceFiles files) {
    return files.has(STATICFILE)
        || FOLDERS.stream().anyMatch(folder -> files.has(folder + "/" + PAGE))
        || files.atTop().anyMatch(name -> name.endsWith(".html") || name.endsWith(".htm"));
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    return new BuildPlan(
        Language.STATIC,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.of(site(files)),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        request.command().stream()
            .map(
                command ->
                    "The command of %s is not used: the pages need no program."
                        .formatted(command.from()))
            .toList());
  }

  private static Site site(SourceFiles files) {
    var root = ROOT.matcher(files.text(STATICFILE).orElse(""));
    if (root.find()) {
      String folder = root.group(1).replaceFirst("^(?:\\./?|/)+", "").replaceFirst("/+$", "");
      if (!folder.isEmpty() && !files.hasFolder(folder)) {
        throw PlanRefused.invalid("Staticfile names the folder %s, which is not there.", folder);
      }
      return site(files, folder, STATICFILE);
    }
    if (files.has(PAGE)) {
      return site(files, "", PAGE);
    }
    return FOLDERS.stream()
        .filter(folder -> files.has(folder + "/" + PAGE))
        .findFirst()
        .map(folder -> site(files, folder, folder + "/" + PAGE))
        .orElseThrow(
            () ->
                PlanRefused.noStart(
                    "There is no index.html, the page that visitors get first. Rename one of: %s.",
                    String.join(
                        ", ",
                        files
                            .atTop()
                            .filter(name -> name.matches(".*\\.html?"))
                            .limit(5)
                            .toList())));
  }

  private static Site site(SourceFiles files, String folder, String from) {
    var own = files.in(folder);
    boolean redirects =
        files.contains(STATICFILE, ALL_TO_PAGE) || own.contains("_redirects", ALL_TO_PAGE);
    boolean onePage =
        own.paths().stream().filter(path -> path.endsWith(".html")).count() == 1
            && own.contains(PAGE, EMPTY_PAGE);
    return new Site(folder, redirects || onePage, from);
  }
}
