package network.mandala.source.upgrade;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.mandala.plan.Notice;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.variable.RepositoryValue;
import network.mandala.source.detect.variable.SecretNames;
import network.mandala.source.detect.variable.SecretPurpose;
import network.mandala.source.planfile.PlanFile;

/** Tells what has become of the repository's secrets. It names variables, never values. */
final class SecretNotices {
  private static final Pattern OPTION =
      Pattern.compile(
          "(?i)(?:^|[\\s'\"])(--[\\w.-]{0,40}(?:password|passwd|secret|token|api-?key|master-?key|secret-?key))[= ]['\"]*+(?![-$/])[^\\s'\"]");

  private final Set<String> generated = new TreeSet<>();
  private final Map<String, Set<String>> typed = new TreeMap<>();
  private final Set<String> asked = new TreeSet<>();
  private final Set<String> kept = new TreeSet<>();
  private final Set<String> optional = new TreeSet<>();
  private final Set<String> hashes = new TreeSet<>();
  private final Set<String> ofOthers = new TreeSet<>();
  private final Set<String> unsure = new TreeSet<>();
  private final Set<String> emptyLogins = new TreeSet<>();
  private final List<Notice> commands = new ArrayList<>();

  void generated(RepositoryValue old) {
    if (old.purpose() == SecretPurpose.LOGIN || old.purpose() == SecretPurpose.TOKEN) {
      typed.computeIfAbsent(old.service().agent(), _ -> new TreeSet<>()).add(old.name());
    } else if (!old.value().isBlank() && !SecretNames.canBeGenerated(old.name())) {
      generated.add(old.name());
    }
  }

  void asked(RepositoryValue old) {
    asked.add(old.name());
  }

  void kept(RepositoryValue old) {
    if (!old.value().isBlank()) {
      kept.add(old.name() + " (" + old.from() + ")");
    }
  }

  void optional(RepositoryValue guard) {
    optional.add(guard.name());
  }

  void hashKept(RepositoryValue hash) {
    hashes.add(hash.name());
  }

  /** A secret that the plan does not change. */
  void left(RepositoryValue value) {
    if (value.value().isBlank()) {
      if (value.purpose() == SecretPurpose.LOGIN && value.place() != RepositoryValue.Place.STATED) {
        emptyLogins.add(value.name());
      }
    } else if (value.place() != RepositoryValue.Place.EXAMPLE && value.purpose().guards()) {
      unsure.add(value.name() + " (" + value.from() + ")");
    } else if (value.place() == RepositoryValue.Place.SET
        || value.place() == RepositoryValue.Place.IMAGE) {
      ofOthers.add(value.name());
    }
  }

  void inCommand(ServiceFacts service) {
    OPTION
        .matcher(service.commandLine().value())
        .results()
        .findFirst()
        .ifPresent(
            option ->
                commands.add(
                    Notice.problem(
                        PlanFile.keyOf(service.name()) + "/secret-in-command",
                        "The command of %s has a value for %s that everybody who reads the repository knows."
                            .formatted(service.agent(), option.group(1)),
                        "Let the command take it from a variable, and give that with {SECRET}.")));
  }

  List<Notice> all(PlanFile file) {
    var all = new ArrayList<>(commands);
    typed.forEach(
        (agent, names) ->
            all.add(
                Notice.note(
                    ("The repository's values of %s are replaced by random ones. Read one with 'mandala agent exec %s -- printenv %s',"
                            + " or choose your own with {SECRET}.")
                        .formatted(String.join(", ", names), agent, names.iterator().next()))));
    add(
        all,
        generated,
        names ->
            Notice.note(
                "The repository's values of %s are replaced by random ones. If the program needs another form, or has old data, give them with {SECRET}."
                    .formatted(names)));
    add(
        all,
        asked,
        names ->
            Notice.note(
                "The repository's values of %s would guard a public address, and cannot be generated. Give your own with {SECRET}."
                    .formatted(names)));
    add(
        all,
        kept,
        names ->
            Notice.warning(
                "Everybody who reads the repository knows %s. They are not replaced, because the application has run with them and its data may depend on them."
                    .formatted(names),
                "Give new values with {SECRET}."));
    add(
        all,
        optional,
        names ->
            Notice.warning(
                "%s leaves %s unset. A default of the code or the image then guards a public address, and everybody who reads the repository knows it."
                    .formatted(file.path(), names),
                "State it as 'generated' under 'secrets' instead, or give a value with {SECRET}."));
    add(
        all,
        hashes,
        names ->
            Notice.warning(
                "The repository's password hashes in %s stay, so whoever knows or guesses those passwords can log in."
                    .formatted(names),
                "Give a hash of your own with {SECRET}."));
    add(
        all,
        unsure,
        names ->
            Notice.warning(
                "The files have values for %s, which everybody who reads the repository knows."
                    .formatted(names),
                "If one lets callers in, give your own with {SECRET}."));
    add(
        all,
        ofOthers,
        names ->
            Notice.note(
                "The repository's values of %s stay, since they seem to be for other systems. Give real ones with {SECRET}."
                    .formatted(names)));
    return all;
  }

  void warnOfEmptyLogins(Facts.Builder result) {
    if (!emptyLogins.isEmpty()) {
      result.warnOnFirstPush(
          "No value is set for %s. If the program then asks for no login, anybody can use it."
              .formatted(Notice.listed(List.copyOf(emptyLogins))),
          "Give one with {SECRET}.");
    }
  }

  private static void add(List<Notice> all, Set<String> names, Function<String, Notice> notice) {
    if (!names.isEmpty()) {
      all.add(notice.apply(Notice.listed(List.copyOf(names))));
    }
  }
}
