package network.mandala.source.detect.compiled;

import java.util.List;
import java.util.Map;
import network.mandala.source.SourceFiles;

/** What is particular to programs with Ruby on Rails. */
final class Rails {
  /**
   * Rails does not start without a key for its sessions. Until its owner sets one, a build makes
   * it, so that all pods have the same.
   */
  static final String MAKE_SECRET =
      """
      echo "ENV['SECRET_KEY_BASE'] ||= '$(od -An -tx1 -N64 /dev/urandom | tr -d ' \\n')' unless ENV['RAILS_MASTER_KEY']" \
      >/deps/secret_key_base.rb""";

  static final Map<String, String> ENVIRONMENT =
      Map.of(
          "RAILS_ENV", "production",
          "RACK_ENV", "production",
          "RAILS_LOG_TO_STDOUT", "true",
          "RAILS_SERVE_STATIC_FILES", "true",
          "RUBYOPT", "-r/deps/secret_key_base.rb");

  private static final String COMPILE_ASSETS =
      "SECRET_KEY_BASE_DUMMY=1 bundle exec rails assets:precompile";

  private static final String NEEDS_NODE =
      """
      command -v node >/dev/null || {
        echo "This program builds its JavaScript with Node.js, which builds of Ruby do not have. Push a Dockerfile." >&2
        exit 1
      }
      """;

  private Rails() {}

  static boolean hasAssets(SourceFiles files, Gems gems) {
    return files.hasFolder("app/assets")
        || gems.has("sprockets", "propshaft", "webpacker", "shakapacker", "vite_rails");
  }

  static String compileAssets(Gems gems) {
    boolean node =
        gems.has("jsbundling-rails", "cssbundling-rails", "webpacker", "shakapacker", "vite_rails");
    return (node ? NEEDS_NODE : "") + COMPILE_ASSETS;
  }

  static List<String> notes(SourceFiles files) {
    return files.has("config/master.key")
        ? List.of()
        : List.of(
            "Set SECRET_KEY_BASE or RAILS_MASTER_KEY: without them, visitors have to sign in again"
                + " after each build.");
  }

  /** Where Rails itself would prepare the database in a container, this does it too. */
  static String start(SourceFiles files, Gems gems) {
    String server = "bundle exec rails server -b 0.0.0.0 -p $PORT";
    boolean prepares =
        gems.has("sqlite3")
            || files.text("bin/docker-entrypoint").orElse("").contains("db:prepare");
    return prepares ? "bundle exec rails db:prepare && exec " + server : server;
  }
}
