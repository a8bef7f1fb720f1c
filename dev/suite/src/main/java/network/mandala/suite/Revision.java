package network.mandala.suite;

import java.nio.file.Path;
import java.util.List;

/**
 * What Git says of a checkout.
 *
 * @param commit empty where Git knows none
 * @param tree the hash of the commit's files; empty if the checkout's files differ from them
 */
record Revision(String commit, String tree) {
  static Revision load(Path checkout) {
    var hashes =
        Git.ask(checkout, "rev-parse", "HEAD", "HEAD^{tree}")
            .map(text -> text.lines().toList())
            .orElse(List.of("", ""));
    var changes = Git.ask(checkout, "status", "--porcelain", "--untracked-files=normal");
    boolean isClean = changes.filter(String::isEmpty).isPresent();
    return new Revision(hashes.getFirst(), isClean ? hashes.getLast() : "");
  }

  String describe() {
    if (commit.isEmpty()) {
      return "no commit: Git cannot read this checkout";
    }
    return commit.substring(0, 8) + (tree.isEmpty() ? " with uncommitted changes" : "");
  }
}
