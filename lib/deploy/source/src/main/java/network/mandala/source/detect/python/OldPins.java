package network.mandala.source.detect.python;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.plan.Found;
import network.mandala.plan.Step;
import network.mandala.source.DataTable;
import network.mandala.source.SourceFiles;

/**
 * The Python of the time of a program's pinned packages, which newer ones cannot install or run.
 */
final class OldPins {
  private static final List<String> PYTHONS = List.of("3.9", "3.10", "3.11");

  /** The first versions of each package for Python 3.10, 3.11 and 3.12. */
  private static final Map<String, List<String>> FIRST =
      DataTable.rows(OldPins.class, "first-versions.txt").stream()
          .collect(Collectors.toMap(List::getFirst, row -> row.subList(1, row.size())));

  private OldPins() {}

  /** Empty if the usual version will do. */
  static Optional<Found<String>> newestPython(SourceFiles files) {
    return Requirements.find(files)
        .flatMap(
            list ->
                IntStream.range(0, PYTHONS.size())
                    .boxed()
                    .flatMap(
                        python ->
                            Pin.in(list.text()).stream()
                                .filter(pin -> isTooOld(pin, python))
                                .map(
                                    pin ->
                                        Found.guessed(
                                            PYTHONS.get(python),
                                            pin.text() + " in " + list.path())))
                    .findFirst());
  }

  /** Packages of that time import pkg_resources, which setuptools has dropped since. */
  static Optional<Step> oldSetuptools(SourceFiles files) {
    return newestPython(files)
        .map(
            old ->
                Step.install(
                    "python -c 'import pkg_resources' 2>/dev/null || pip install setuptools==80.9.0",
                    old.from()));
  }

  private static boolean isTooOld(Pin pin, int python) {
    var first = FIRST.get(pin.name());
    return first != null && pin.isOlderThan(first.get(python));
  }
}
