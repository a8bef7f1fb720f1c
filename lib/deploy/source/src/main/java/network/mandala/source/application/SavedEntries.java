package network.mandala.source.application;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.ApplicationPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.Notice;
import network.mandala.plan.Origin;
import network.mandala.plan.PlanRefused;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.host.HostFiles;
import network.mandala.source.detect.variable.SecretNames;
import network.mandala.source.override.stated.Application;
import network.mandala.source.override.stated.PlanEntries;
import network.mandala.source.override.stated.StatedConflicts;
import network.mandala.source.planfile.Entry;
import network.mandala.source.planfile.PlanFile;
import network.mandala.source.planfile.PlanFileWriter;
import network.mandala.source.planfile.ServiceKey;

/**
 * Chooses what of a plan is saved: the options, and detected values that are short and not secret.
 */
final class SavedEntries {
  private static final int MOST_VARIABLES = 8;
  private static final int LONGEST_VALUE = 200;
  private static final int MOST_DOTENV_FILES = 50;

  /** Shorter values, such as ports, would match by chance. */
  private static final int SHORTEST_PRIVATE_VALUE = 6;

  private static final Pattern DOTENV = Pattern.compile("(^|/)\\.env(\\.[\\w.-]++)?$|\\.env$");
  private static final Pattern EXAMPLE = Pattern.compile("example|sample|template");

  private SavedEntries() {}

  static List<Entry> of(Application application, Facts read, ApplicationPlan plan) {
    var entries = new ArrayList<>(options(application, plan));
    var stated = entries.stream().map(Entry::keys).collect(Collectors.toCollection(HashSet::new));
    var hidden = privateValues(application, read);
    var privateNames =
        read.ofEnvFiles().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
    var variables = new HashMap<String, Integer>();
    var problems =
        plan.notices().stream().filter(Notice::stops).map(Notice::id).distinct().toList();
    if (!problems.isEmpty()) {
      entries.add(Entry.of(Found.read(problems, "the problems of this plan"), "accept"));
    }
    for (var entry : PlanEntries.of(plan, application.folder())) {
      var keys = entry.keys();
      var text = entry.value().value().toString();
      if (entry.isStated()
          || text.length() > LONGEST_VALUE
          || PlanEntries.mayHoldSecret(text)
          || hidden.stream().anyMatch(text::contains)) {
        continue;
      }
      boolean isVariable = keys.size() == 4 && keys.get(2).equals(ServiceKey.VARIABLES.word());
      if ((!isVariable
              || (isWorthSaving(entry, application)
                  && !privateNames.contains(keys.getLast())
                  && variables.merge(keys.get(1), 1, Integer::sum) <= MOST_VARIABLES))
          && PlanFileWriter.canState(entry)
          && stated.add(keys)) {
        entries.add(entry);
      }
    }
    return entries;
  }

  private static List<Entry> options(Application application, ApplicationPlan plan) {
    var main = PlanFile.keyOf(plan.mainService());
    var entries = new ArrayList<Entry>();
    for (var entry : PlanEntries.ofOptions(application, main)) {
      if (entry.keys().size() == 3 && PlanEntries.mayHoldSecret(entry.value().value().toString())) {
        throw PlanRefused.invalid(
            "%s seems to hold a secret, so nothing is saved. Refer to a variable such as $TOKEN in its place.",
            entry.value().from());
      }
      entries.add(entry.keys().size() == 4 ? withAbsoluteFolder(entry, application, plan) : entry);
    }
    var given = entries.stream().map(Entry::keys).toList();
    List.copyOf(entries).stream()
        .flatMap(option -> StatedConflicts.rivals(application.stated(), option).stream())
        .distinct()
        .filter(keys -> !given.contains(keys))
        .forEach(keys -> entries.add(Entry.removal(keys)));
    entries.addAll(droppedProcesses(application, plan));
    var names = application.options().buildVariables();
    for (var service : plan.services()) {
      if (service.build() != null && !names.isEmpty()) {
        var all =
            service.variables().ofBuild().stream()
                .filter(name -> name.origin() == Origin.STATED)
                .map(Found::value);
        entries.add(
            Entry.of(
                Found.stated(all.toList(), "--build-env"),
                "services",
                PlanFile.keyOf(service.nameInFile()),
                ServiceKey.BUILD_VARIABLES.word()));
      }
    }
    return entries;
  }

  /** An option that names the start leaves the other processes out, and the file's key does not. */
  private static List<Entry> droppedProcesses(Application application, ApplicationPlan plan) {
    var start = application.request().command().or(application.request()::entry);
    if (start.isEmpty()
        || plan.mainService() != null
        || plan.services().stream()
            .anyMatch(
                service ->
                    service.name().equals(application.name())
                        && (service.build() == null
                            || service.build().language() == Language.DOCKER))) {
      return List.of();
    }
    return HostFiles.apart(application.ownFiles()).processes().stream()
        .skip(1)
        .filter(
            process ->
                plan.services().stream()
                    .noneMatch(service -> service.nameInFile().equals(process.name())))
        .map(
            process ->
                Entry.of(Found.stated(false, start.get().from()), "services", process.name()))
        .toList();
  }

  /** An option may name a volume from the program's working folder, which the plan has resolved. */
  private static Entry withAbsoluteFolder(
      Entry volume, Application application, ApplicationPlan plan) {
    var keys = volume.keys();
    var given = "/" + SourcePaths.resolve("", keys.getLast());
    var folder =
        plan.services().stream()
            .filter(
                service ->
                    service.name().equals(application.name()) && !keys.getLast().startsWith("/"))
            .flatMap(service -> service.storage().volumes().stream())
            .filter(kept -> kept.origin() == Origin.STATED)
            .map(kept -> kept.value().folder())
            .filter(kept -> kept.endsWith(given))
            .findFirst()
            .orElse(given);
    return new Entry(List.of(keys.get(0), keys.get(1), keys.get(2), folder), volume.value());
  }

  /** References and the names of Agents follow from the rest of the plan. */
  private static boolean isWorthSaving(Entry variable, Application application) {
    var value = variable.value().value().asText();
    return !value.contains("${{")
        && !value.matches("(?s)(.*[/@,])?" + Pattern.quote(application.name()) + "\\b.*")
        && !SecretNames.isSecret(variable.keys().getLast(), value)
        && !isPrivateFile(variable.value().from());
  }

  /**
   * Those of dotenv and env files, which interpolation may have put anywhere. Each is as JSON
   * quotes it.
   */
  private static Set<String> privateValues(Application application, Facts read) {
    var ofDotenv =
        application.files().paths().stream()
            .filter(SavedEntries::isPrivateFile)
            .sorted(Comparator.comparingInt(String::length))
            .limit(MOST_DOTENV_FILES)
            .flatMap(path -> application.dotenv(path, _ -> {}).values().stream());
    return Stream.concat(ofDotenv, read.ofEnvFiles().stream().map(Map.Entry::getValue))
        .filter(value -> value.length() >= SHORTEST_PRIVATE_VALUE)
        .map(value -> TextNode.valueOf(value).toString().replaceAll("^\"|\"$", ""))
        .collect(Collectors.toSet());
  }

  private static boolean isPrivateFile(String path) {
    return DOTENV.matcher(path).find() && !EXAMPLE.matcher(SourcePaths.name(path)).find();
  }
}
