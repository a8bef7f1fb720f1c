package network.mandala.suite;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * What JUnit XML reports say, as Surefire and Failsafe write them.
 *
 * @param failures one line each: class, test, the message or its beginning and end
 * @param slowest where the time went
 * @param skips one line each: class, test and reason
 * @param classes the seconds of the tests of each class that reported one, by its full name
 */
record TestReport(
    TestCount count,
    List<String> failures,
    SlowestTests slowest,
    List<String> skips,
    @JsonIgnore Map<String, Double> classes) {
  private static final int LONGEST_MESSAGE = 1000;

  static final TestReport EMPTY = new TestReport(TestCount.NONE, List.of());

  TestReport {
    failures = List.copyOf(failures);
  }

  TestReport(TestCount count, List<String> failures) {
    this(count, failures, SlowestTests.NONE, List.of(), Map.of());
  }

  /** Counts a class without any result as skipped: a skip in its set-up leaves no other trace. */
  TestReport expecting(List<TestClass> expected) {
    var silent = expected.stream().filter(test -> !classes.containsKey(test.name())).toList();
    return plus(skipped(silent, "none of its tests ran"));
  }

  static TestReport skipped(List<TestClass> tests, String why) {
    var skips = tests.stream().map(test -> test.simpleName() + ": " + why).toList();
    return new TestReport(
        new TestCount(0, 0, skips.size()), List.of(), SlowestTests.NONE, skips, Map.of());
  }

  /** Turns skipped tests into failures, except those of the named classes. */
  TestReport failingSkips(List<String> allowed) {
    var byAllowed =
        skips.stream()
            .collect(
                Collectors.partitioningBy(
                    skip -> allowed.contains(skip.replaceFirst("[.:].*", ""))));
    var refused = byAllowed.get(false);
    return new TestReport(
        count.plus(new TestCount(0, refused.size(), -refused.size())),
        Stream.concat(failures.stream(), refused.stream().map(skip -> "skipped in CI: " + skip))
            .toList(),
        slowest,
        byAllowed.get(true),
        classes);
  }

  /**
   * Reads every {@code TEST-*.xml} below the report folders of the modules in {@code checkout} that
   * was written after {@code start}, and keeps the tests of the wanted classes.
   */
  static TestReport read(Path checkout, Instant start, Predicate<String> wanted) {
    var sum = EMPTY;
    for (Path file : files(checkout)) {
      try (InputStream in = Files.newInputStream(file)) {
        if (!Files.getLastModifiedTime(file).toInstant().isBefore(start)) {
          sum = sum.plus(parse(in, wanted));
        }
      } catch (XMLStreamException e) {
        if (wanted.test(
            outerClass(file.getFileName().toString().replaceAll("^TEST-|\\.xml$", "")))) {
          var cutOff = List.of(file + " is cut off: its tests were killed");
          sum = sum.plus(new TestReport(new TestCount(0, 1, 0), cutOff));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return sum;
  }

  /** Classes that run at once may share a file, so each test is judged by its own class. */
  static TestReport parse(InputStream in, Predicate<String> wanted) throws XMLStreamException {
    var factory = XMLInputFactory.newFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    XMLStreamReader xml = factory.createXMLStreamReader(in);
    int passed = 0;
    var skips = new ArrayList<String>();
    var reported = new HashMap<String, Double>();
    var failures = new ArrayList<String>();
    var tests = new ArrayList<SlowestTests.Time>();
    var classes = new ArrayList<SlowestTests.Time>();
    String test = null;
    boolean ok = true;
    while (xml.hasNext()) {
      switch (xml.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          switch (xml.getLocalName()) {
            case "testsuite" -> {
              var name = xml.getAttributeValue(null, "name");
              if (wanted.test(outerClass(name))) {
                classes.add(new SlowestTests.Time(simpleName(name), seconds(xml)));
              }
            }
            case "testcase" -> {
              var name = xml.getAttributeValue(null, "classname");
              if (wanted.test(outerClass(name))) {
                test = simpleName(name) + "." + xml.getAttributeValue(null, "name");
                tests.add(new SlowestTests.Time(test, seconds(xml)));
                reported.merge(outerClass(name), seconds(xml), Double::sum);
                ok = true;
              }
            }
            case "failure", "error" -> {
              if (test != null && ok) {
                failures.add(test + ": " + shortened(xml.getAttributeValue(null, "message")));
                ok = false;
              }
            }
            case "skipped" -> {
              if (test != null && ok) {
                skips.add(test + ": " + shortened(xml.getAttributeValue(null, "message")));
                ok = false;
              }
            }
            default -> {}
          }
        }
        case XMLStreamConstants.END_ELEMENT -> {
          if (xml.getLocalName().equals("testcase")) {
            passed += test != null && ok ? 1 : 0;
            test = null;
          }
        }
        default -> {}
      }
    }
    return new TestReport(
        new TestCount(passed, failures.size(), skips.size()),
        failures,
        new SlowestTests(tests, classes),
        skips,
        reported);
  }

  TestReport plus(TestReport other) {
    return new TestReport(
        count.plus(other.count),
        Stream.concat(failures.stream(), other.failures.stream()).toList(),
        slowest.plus(other.slowest),
        Stream.concat(skips.stream(), other.skips.stream()).toList(),
        Stream.concat(classes.entrySet().stream(), other.classes.entrySet().stream())
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Double::sum)));
  }

  private static List<Path> files(Path checkout) {
    try (Stream<Path> modules = Files.walk(checkout, 3)) {
      var files = new ArrayList<Path>();
      for (Path module : modules.filter(Files::isDirectory).sorted().toList()) {
        for (String folder : List.of("surefire-reports", "failsafe-reports")) {
          Path reports = module.resolve("target").resolve(folder);
          if (Files.isDirectory(reports)) {
            try (Stream<Path> found = Files.list(reports)) {
              found
                  .filter(file -> file.getFileName().toString().matches("TEST-.*\\.xml"))
                  .sorted()
                  .forEach(files::add);
            }
          }
        }
      }
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From 1000 on, the reports group the digits: "1,234.5". */
  private static double seconds(XMLStreamReader element) {
    var time = element.getAttributeValue(null, "time");
    return time == null ? 0 : Double.parseDouble(time.replace(",", ""));
  }

  private static String outerClass(String name) {
    return String.valueOf(name).replaceFirst("[$\\[].*", "");
  }

  private static String simpleName(String className) {
    return className == null ? "?" : className.substring(className.lastIndexOf('.') + 1);
  }

  /** On one line; enough to see what was expected and what came. */
  private static String shortened(String message) {
    if (message == null || message.isBlank()) {
      return "no message";
    }
    var line = message.strip().replaceAll("\\s*\\R\\s*", " ");
    return line.length() <= LONGEST_MESSAGE
        ? line
        : line.substring(0, LONGEST_MESSAGE / 2)
            + " ... "
            + line.substring(line.length() - LONGEST_MESSAGE / 2);
  }
}
