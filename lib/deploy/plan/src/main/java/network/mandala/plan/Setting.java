package network.mandala.plan;

import java.util.function.Function;

/** What a person can say to correct a plan. Each client has its own word for it. */
public enum Setting {
  LANGUAGE("--runtime", "spec.runtime"),
  VERSION("--runtime-version", "spec.build.runtimeVersion"),
  DIRECTORY("--dir", "spec.build.directory"),
  ENTRY("--entry", "spec.build.entry"),
  BUILD("--build", "spec.build.command"),
  COMMAND("--command", "spec.command"),
  PORT("--port", "spec.ports"),
  BUILDER("--builder", "spec.build.builder"),
  RELEASE("--release", "spec.releaseCommand"),
  VOLUME("--volume", "spec.storage.folders"),
  DATABASE("--database", "spec.databases"),
  DOCKERFILE("--dockerfile", "spec.build.dockerfile"),
  SECRET("--secret", "spec.secretEnv"),
  PUBLIC("--public", "spec.visibility"),
  FROM("--from", "\"from\" in the annotation mandala.network/application");

  private final String option;
  private final String field;

  Setting(String option, String field) {
    this.option = option;
    this.field = field;
  }

  /** Of the command line. */
  public String option() {
    return option;
  }

  /** Of an Agent. */
  public String field() {
    return field;
  }

  /** Replaces each {@code {NAME}} of a setting with a client's word for it. */
  public static String fill(String message, Function<Setting, String> word) {
    String text = message;
    for (var setting : values()) {
      text = text.replace("{" + setting.name() + "}", word.apply(setting));
    }
    return text;
  }
}
