package network.mandala.source.detect.host;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/** Vercel and Netlify, whose files name what to build and to show, but no server. */
final class SiteHosts {
  /** A variable or an option that selects the host's own format of output. */
  private static final Pattern HOST_AS_TARGET =
      Pattern.compile("(?i)(preset|adapter|target|output)[= ]['\"]?(vercel|netlify)");

  private SiteHosts() {}

  static HostFacts vercel(JsonNode file, String from) {
    return site(
        from, file.path("buildCommand").asText(""), file.path("outputDirectory").asText(""));
  }

  static HostFacts netlify(JsonNode file, String from) {
    JsonNode build = file.path("build");
    var facts = new FactsBuilder(from);
    String folder = build.path("base").asText("").replaceAll("^(\\./?|/)+|/+$", "");
    if (!folder.isEmpty()) {
      return facts.note(from + " builds what is in " + folder + ", not the whole folder.").facts();
    }
    return site(from, build.path("command").asText(""), build.path("publish").asText(""));
  }

  private static HostFacts site(String from, String command, String folder) {
    var facts = new FactsBuilder(from);
    return HOST_AS_TARGET.matcher(command).find()
        ? facts
            .note(
                "The build command of "
                    + from
                    + " is not used, because only that host can run its output.")
            .facts()
        : facts.build(command).site(folder).facts();
  }
}
