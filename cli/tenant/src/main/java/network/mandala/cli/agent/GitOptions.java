package network.mandala.cli.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.agent.Previews;
import network.mandala.tenant.api.request.GitChoice;
import network.mandala.tenant.service.folder.AgentName;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** Options for a repository that the cluster follows. */
final class GitOptions {
  private static final String TOKEN = "GIT_TOKEN";

  @Option(
      names = {"--revision", "--branch"},
      paramLabel = "NAME",
      description = "With a URL: the branch, tag or commit (default: the default branch).")
  private String revision;

  @Option(
      names = "--git-token",
      description = "With a URL: read an access token from $GIT_TOKEN, or ask for it.")
  private boolean token;

  @Option(
      names = "--poll",
      paramLabel = "DURATION",
      description = "With a URL: the time between checks for a new commit (default 5m).")
  private Duration poll;

  @Option(
      names = "--previews",
      paramLabel = "WHICH",
      description =
          "With a URL: the pull requests that get a preview: none (default), branches, or all with forks.")
  private Previews previews;

  /** Empty unless the source, which may be null, is a URL. */
  Optional<GitChoice> choice(String source) {
    if (source == null || !source.matches("(\\w+://|git@).*")) {
      if (revision != null || token || poll != null || previews != null) {
        throw new Failure(
            "--revision, --git-token, --poll and --previews need the URL of a repository");
      }
      return Optional.empty();
    }
    var values = new TreeMap<String, String>();
    if (token) {
      new SecretValues(System.getenv()::get, SecretValues::ask).read(TOKEN, values);
    }
    return Optional.of(
        new GitChoice(
            source,
            revision,
            values.get(TOKEN),
            poll == null ? null : Math.clamp(poll.toSeconds(), 0, Integer.MAX_VALUE),
            previews));
  }

  static String agentName(GitChoice git) {
    return AgentName.ofFolder(
            Path.of(git.url().replaceAll("(\\.git)?/*$", "").replaceAll(".*/|[^\\w.-]", "")))
        .orElse("agent");
  }
}
