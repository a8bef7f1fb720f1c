package network.mandala.source.host;

import com.fasterxml.jackson.databind.JsonNode;

/** Vercel and Netlify, whose files name what to build and to show, but no server. */
final class SiteHosts {
  private SiteHosts() {}

  static HostFacts vercel(JsonNode file, String from) {
    return new FactsBuilder(from)
        .build(file.path("buildCommand").asText(""))
        .site(file.path("outputDirectory").asText(""))
        .facts();
  }

  static HostFacts netlify(JsonNode file, String from) {
    JsonNode build = file.path("build");
    var facts = new FactsBuilder(from);
    String folder = build.path("base").asText("").replaceAll("^(\\./?|/)+|/+$", "");
    if (!folder.isEmpty()) {
      return facts.note(from + " builds what is in " + folder + ", not the whole folder.").facts();
    }
    return facts
        .build(build.path("command").asText(""))
        .site(build.path("publish").asText(""))
        .facts();
  }
}
