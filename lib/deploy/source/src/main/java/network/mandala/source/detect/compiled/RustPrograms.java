package network.mandala.source.detect.compiled;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.source.MemberMatcher;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.DataFile;
import network.mandala.text.Glob;

/**
 * What Cargo makes of a folder.
 *
 * @param all the likeliest to be the program first
 * @param chosen whether the files say which one it is
 */
record RustPrograms(List<RustProgram> all, boolean chosen) {

  /**
   * @param name of the file that Cargo makes
   * @param crate its package
   * @param folder of the package; empty: the top
   */
  record RustProgram(String name, String crate, String folder) {}

  static RustPrograms of(SourceFiles files) {
    JsonNode top = DataFile.read(files, "Cargo.toml");
    var ofTop = programs(files, top, "");
    String usual = top.path("package").path("default-run").asText("");
    if (!ofTop.isEmpty()) {
      return new RustPrograms(inOrder(ofTop, usual), ofTop.size() == 1 || !usual.isEmpty());
    }
    var ofMembers = new ArrayList<RustProgram>();
    for (String member : members(files, top)) {
      ofMembers.addAll(programs(files, DataFile.read(files, member + "/Cargo.toml"), member));
    }
    return new RustPrograms(inOrder(ofMembers, ""), ofMembers.size() == 1);
  }

  private static List<RustProgram> programs(SourceFiles files, JsonNode manifest, String folder) {
    String crate = manifest.path("package").path("name").asText("");
    var programs = new ArrayList<RustProgram>();
    if (crate.isEmpty()) {
      return programs;
    }
    var own = files.in(folder);
    var named = new ArrayList<String>();
    var listedFiles = new ArrayList<String>();
    for (JsonNode program : manifest.path("bin")) {
      named.add(program.path("name").asText(crate));
      listedFiles.add(program.path("path").asText("src/main.rs"));
    }
    if (manifest.path("package").path("autobins").asBoolean(true)) {
      if (own.has("src/main.rs") && !listedFiles.contains("src/main.rs")) {
        named.add(crate);
      }
      own.paths().stream()
          .filter(path -> path.matches("src/bin/([^/]+\\.rs|[^/]+/main\\.rs)"))
          .filter(path -> !listedFiles.contains(path))
          .map(path -> path.substring("src/bin/".length()).replaceFirst("(/main)?\\.rs$", ""))
          .forEach(named::add);
    }
    named.stream().distinct().forEach(name -> programs.add(new RustProgram(name, crate, folder)));
    return programs;
  }

  /** Members are written as globs. */
  private static List<String> members(SourceFiles files, JsonNode top) {
    var patterns = new ArrayList<Glob>();
    for (JsonNode member : top.path("workspace").path("members")) {
      patterns.add(Glob.of(member.asText().replaceFirst("^\\./", "")));
    }
    var matcher = new MemberMatcher();
    return files.paths().stream()
        .filter(path -> path.endsWith("/Cargo.toml"))
        .map(path -> path.substring(0, path.length() - "/Cargo.toml".length()))
        .filter(folder -> matcher.matches(patterns, folder))
        .toList();
  }

  private static List<RustProgram> inOrder(List<RustProgram> programs, String usual) {
    return programs.stream()
        .sorted(
            Comparator.comparing((RustProgram one) -> !one.name().equals(usual))
                .thenComparing(one -> !one.name().equals(one.crate()))
                .thenComparing(one -> Names.likelihood(one.name())))
        .toList();
  }

  Optional<RustProgram> named(String name) {
    return all.stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .or(
            () ->
                all.stream()
                    .filter(one -> one.crate().equals(name) || one.folder().equals(name))
                    .findFirst());
  }
}
