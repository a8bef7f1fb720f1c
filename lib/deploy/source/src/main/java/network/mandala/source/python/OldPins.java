package network.mandala.source.python;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;

/**
 * The Python of the time of a program's pinned packages, which newer ones cannot install or run.
 */
final class OldPins {
  private static final Pattern PIN =
      Pattern.compile(
          "(?im)^[ \\t]*([a-z][\\w.-]*+)(?:\\[[^]]*+])?[ \\t]*==[ \\t]*(\\d{1,4}(?:\\.\\d{1,4}){0,2})(?![^#\\n]*python_(?:full_)?version)");
  private static final List<String> PYTHONS = List.of("3.9", "3.10", "3.11");

  /** The first versions of each package for Python 3.10, 3.11 and 3.12. */
  private static final Map<String, List<String>> FIRST =
      """
    aiohttp 3.8 3.8.2 3.9
    asyncpg 0.24 0.27 0.29
    cffi 1.15 1.15.1 1.16
    django 2.2 2.2 3.2
    frozenlist 1.2 1.3.1 1.4.1
    gevent 21.8 22.10 23.7
    greenlet 1.1 1.1.3 3
    grpcio 1.41 1.49.1 1.59
    gunicorn 0 0 21
    httptools 0.3 0.5 0.6.1
    lxml 4.6.3 4.9.1 4.9.3
    multidict 5.2 6.0.3 6.0.5
    numpy 1.21.2 1.23.2 1.26
    pandas 1.3.3 1.5 2.1.1
    pillow 8.3.2 9.2 10
    psycopg2-binary 2.9.1 2.9.5 2.9.9
    pydantic 0 1.9 1.10.17
    pyyaml 6 6 6.0.1
    scikit-learn 1.0.2 1.1.3 1.3.1
    scipy 1.7.2 1.9.2 1.11.2
    six 0 0 1.16
    tiktoken 0 0 0.5.2
    torch 1.11 1.13 2.2
    urllib3 1.23 1.23 1.26.5
    uvloop 0.16 0.17 0.18
    yarl 1.7 1.8.2 1.9.3
    """
          .lines()
          .map(line -> List.of(line.split(" ")))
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
                            PIN.matcher(list.text())
                                .results()
                                .filter(pin -> isTooOld(pin, python))
                                .map(
                                    pin ->
                                        new Found<>(
                                            PYTHONS.get(python),
                                            pin.group().strip() + " in " + list.path())))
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

  private static boolean isTooOld(MatchResult pin, int python) {
    var first = FIRST.get(pin.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
    return first != null && Arrays.compare(numbers(pin.group(2)), numbers(first.get(python))) < 0;
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
  }
}
