package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.regex.Pattern;

/** Programs for Cloudflare's own runtime. Their pages alone would be a site that does not work. */
final class CloudflareWorker {
  private static final Pattern MAIN =
      Pattern.compile("(?m)(^\\s*main\\s*=|^[^/\\n]*\"main\"\\s*:)");

  private CloudflareWorker() {}

  static Optional<Production> of(Project project) {
    var files = project.files();
    return files
        .first("wrangler.jsonc", "wrangler.json", "wrangler.toml")
        .filter(name -> files.text(name).filter(MAIN.asPredicate()).isPresent())
        .filter(name -> !SourceCode.listens(project))
        .map(
            name ->
                Production.unusable(
                    name
                        + " describes a Cloudflare Worker, which needs Cloudflare's runtime. Give it a server for Node.js, and name that with {ENTRY}."));
  }
}
