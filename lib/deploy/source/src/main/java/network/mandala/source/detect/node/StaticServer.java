package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Site;
import network.mandala.source.SourceFiles;

/** Programs that only show the files of a folder: a web server does that here. */
final class StaticServer {
  private StaticServer() {}

  static Optional<Site> site(Found<String> command) {
    var line = new CommandLine(command.value());
    if (!line.isSimple()
        || !line.program().matches("serve|http-server|sirv|sirv-cli|static-server")) {
      return Optional.empty();
    }
    var words = line.invocation();
    String folder = "";
    for (int i = 1; i < words.size(); i++) {
      boolean isValue = words.get(i - 1).matches("-[lpac]|--(listen|port|config|host|cors)");
      if (!isValue && !words.get(i).startsWith("-")) {
        folder = words.get(i);
      }
    }
    return Optional.of(
        new Site(
            SourceText.normalize(folder),
            line.has("-s", "--single", "-sL", "--spa"),
            command.from()));
  }

  /** Caddy, which Nixpacks installs, if it only shows a folder. */
  static Optional<Site> ofCaddy(Found<String> command, SourceFiles files) {
    var settings = command.value() + "\n" + files.text("Caddyfile").orElse("");
    if (!command.value().matches("(exec )?caddy (file-server|run)\\b.*")
        || settings.contains("reverse_proxy")) {
      return Optional.empty();
    }
    var root =
        Pattern.compile("(?m)(?:--root[ =]|^\\s*root (?:\\* )?)(?:/app/)?(\\S+)").matcher(settings);
    return Optional.of(
        new Site(
            root.find() ? SourceText.normalize(root.group(1)) : "",
            settings.contains("try_files"),
            command.from()));
  }
}
