package network.mandala.source.detect.host;

import java.util.regex.Pattern;

/**
 * Other hosts have one command for installing and building. The dependencies are installed anyhow,
 * so what only repeats that is left out at its beginning.
 */
public final class UsualInstallation {
  private static final String FLAGS =
      "(\\s+--?+(?!prefix|cwd|dir|filter|global|g\\b)[\\w-]+(=\\S+)?)*";
  private static final String PIP =
      "(python3? -m )?pip3? install(\\s+(-U|--upgrade|--no-cache-dir|-q))*";
  private static final Pattern COMMAND =
      Pattern.compile(
          "corepack enable"
              + ("|npm (ci|i|install)" + FLAGS)
              + "|npm (i|install) (-g|--global) (npm|pnpm|yarn|bun)(@\\S+)?"
              + ("|(yarn|pnpm|bun)( i| install)" + FLAGS)
              + "|yarn"
              + ("|" + PIP + " (pip|setuptools|wheel| )+")
              + ("|" + PIP + " -r (\\./)?requirements\\.txt" + FLAGS)
              + ("|" + PIP + " (poetry|uv|pipenv)")
              + ("|(poetry|pipenv) install" + FLAGS)
              + ("|uv sync" + FLAGS)
              + ("|bundle install" + FLAGS)
              + "|go mod (download|tidy)");
  private static final Pattern NEXT = Pattern.compile("\\s*(&&|;|\\n)\\s*");

  private UsualInstallation() {}

  public static String without(String command) {
    String rest = command.strip();
    while (!rest.isEmpty()) {
      var next = NEXT.matcher(rest);
      boolean more = next.find();
      String first = more ? rest.substring(0, next.start()) : rest;
      if (!COMMAND.matcher(first.strip().replaceAll("\\s+", " ")).matches()) {
        return rest;
      }
      rest = more ? rest.substring(next.end()) : "";
    }
    return rest;
  }
}
