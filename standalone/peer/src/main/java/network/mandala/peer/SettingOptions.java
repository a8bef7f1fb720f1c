package network.mandala.peer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mandala.peer.config.Assignment;
import network.mandala.peer.config.PeerConfig;
import network.mandala.peer.config.Rule;
import network.mandala.peer.config.Setting;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Gives a command an option for each {@link Setting}. They may stand before or after a subcommand.
 */
final class SettingOptions implements IModelTransformer {
  private static final String CONFIG = "--config";

  @Override
  public CommandSpec transform(CommandSpec command) {
    if (command.findOption(CONFIG) != null) {
      return command;
    }
    command.parser().overwrittenOptionsAllowed(true);
    command.usageMessage().abbreviateSynopsis(true).sortOptions(false);
    command.addOption(
        OptionSpec.builder("-c", CONFIG)
            .type(Path.class)
            .paramLabel("FILE")
            .description("A TOML file of settings.")
            .build());
    for (var setting : Setting.values()) {
      var option =
          OptionSpec.builder(setting.options().toArray(String[]::new))
              .userObject(setting)
              .type(String.class)
              .paramLabel(setting.rule().label())
              .description(
                  setting.description()
                      + (setting.defaultValue().isEmpty()
                          ? ""
                          : " Default: " + setting.defaultValue() + "."));
      if (setting.rule().shape() == Rule.Shape.SWITCH) {
        command.addOption(option.arity("0..1").fallbackValue("true").build());
        command.addOption(
            OptionSpec.builder(setting.negatedOption())
                .userObject(setting)
                .type(boolean.class)
                .description("Turns that off.")
                .build());
      } else {
        command.addOption(option.build());
      }
    }
    return command;
  }

  /** The settings in effect for a command that has been parsed. */
  static PeerConfig load(CommandSpec command) {
    Path file = null;
    var given = new ArrayList<Assignment>();
    for (var level = command.root().commandLine().getParseResult();
        level != null;
        level = level.subcommand()) {
      file = level.matchedOptionValue(CONFIG, file);
      given.addAll(assignments(level));
    }
    return PeerConfig.load(file, System.getenv(), given);
  }

  private static List<Assignment> assignments(ParseResult level) {
    var given = new ArrayList<Assignment>();
    for (var option : level.matchedOptions()) {
      if (option.userObject() instanceof Setting setting) {
        var values =
            option.longestName().equals(setting.negatedOption())
                ? List.of("false")
                : option.stringValues();
        values.forEach(
            value ->
                given.add(
                    Assignment.ofText(
                        setting, Assignment.Source.OPTION, option.longestName(), value)));
      }
    }
    return given;
  }
}
