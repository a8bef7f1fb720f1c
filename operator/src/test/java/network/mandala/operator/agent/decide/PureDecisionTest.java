package network.mandala.operator.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Follows every call from the deciding packages through all of Mandala's modules. Imports would say
 * too much, because shared packages and classes have both pure functions and clients.
 */
class PureDecisionTest {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final String DECIDE = "network/mandala/operator/agent/decide/";

  /** It is searched for in the owner, the name and the types of each method and field. */
  private static final Pattern IMPURE =
      Pattern.compile(
          String.join(
              "|",
              "io/fabric8/kubernetes/client/(KubernetesClient\\b|dsl/|informers/)",
              "io/javaoperatorsdk/",
              "network/mandala/ledger/",
              "org/jdbi/|java/sql/",
              "java/net/(http/|Socket|InetAddress\\.get|URL\\.open)",
              "java/nio/file/Files",
              "java/time/(Clock|InstantSource|\\w+\\.now\\()",
              "java/lang/System\\.(currentTimeMillis|nanoTime|getenv)",
              "SecureRandom|ThreadLocalRandom|java/util/Random\\b|randomUUID|Math\\.random",
              "SplittableRandom|RandomGeneratorFactory|RandomGenerator(\\$\\w+)?\\.(getDefault|of)\\("));

  private static final Pattern FUNCTION =
      Pattern.compile("java/util/function/|java/lang/Runnable|java/util/concurrent/Callable");

  private final Map<String, ClassModel> classes = new HashMap<>();

  @Test
  void noDecisionReachesAClientAClockOrASourceOfRandomness() throws IOException {
    var deciding = deciding();

    assertThat(deciding).hasSizeGreaterThan(100);
    assertThat(impureCalls(deciding)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "reconcile/Deployments, KubernetesClient",
    "agent/act/TagWaiters, java/time/Clock",
    "agent/act/ModelKeys, mandala/ledger",
    "agent/decide/PureDecisionTest$Dice, RandomGenerator.getDefault",
    "agent/decide/PureDecisionTest$Dice, RandomGenerator.of",
    "agent/decide/PureDecisionTest$Dice, SplittableRandom"
  })
  void aClientIsFoundBehindTheClassesThatWrapIt(String wrapper, String client) {
    assertThat(impureCalls(List.of("network/mandala/operator/" + wrapper)))
        .anyMatch(call -> call.contains(client));
  }

  /** Its caller could put a client behind a function, where no call leads. */
  @Test
  void onlyTheActionsThatAwaitARejectionHoldAFunction() throws IOException {
    var holders =
        deciding().stream()
            .flatMap(this::withNested)
            .filter(name -> load(name).fields().stream().anyMatch(PureDecisionTest::holdsFunction));

    assertThat(holders)
        .containsExactlyInAnyOrder(
            DECIDE + "AgentAction$WriteStatus", DECIDE + "AgentAction$Requeue");
  }

  private static boolean holdsFunction(FieldModel field) {
    var type =
        field
            .findAttribute(Attributes.signature())
            .map(it -> it.signature())
            .orElse(field.fieldType());
    return FUNCTION.matcher(type.stringValue()).find();
  }

  static final class Dice {
    List<RandomGenerator> all() {
      return List.of(
          RandomGenerator.getDefault(), RandomGenerator.of("Random"), new SplittableRandom());
    }
  }

  private static List<String> deciding() throws IOException {
    try (var files = Files.walk(SOURCES.resolve(DECIDE))) {
      return files
          .map(file -> SOURCES.relativize(file).toString())
          .filter(file -> file.matches(".*/\\w+\\.java"))
          .map(file -> file.replace(".java", ""))
          .toList();
    }
  }

  private Stream<String> withNested(String root) {
    var nested =
        load(root).findAttribute(Attributes.nestMembers()).stream()
            .flatMap(it -> it.nestMembers().stream());
    return Stream.concat(Stream.of(root), nested.map(ClassEntry::asInternalName));
  }

  /** A method or a field, and the chain of calls that has led to it. */
  private record Use(String owner, String member, String chain) {
    String id() {
      return owner + "." + member;
    }
  }

  private List<String> impureCalls(List<String> roots) {
    var open = new ArrayDeque<Use>();
    roots.stream()
        .flatMap(this::withNested)
        .forEach(
            name -> load(name).methods().forEach(it -> open.add(new Use(name, signature(it), ""))));
    var seen = new HashSet<String>();
    var found = new ArrayList<String>();
    while (!open.isEmpty()) {
      var use = open.pop();
      if (!seen.add(use.id())) {
        continue;
      }
      if (IMPURE.matcher(use.id()).find()) {
        found.add(use.chain() + use.id());
      } else if (use.owner().startsWith("network/mandala/")) {
        open.addAll(next(use));
      }
    }
    return found;
  }

  /** The member may be inherited, or implemented by a subtype of a sealed type. */
  private List<Use> next(Use use) {
    var type = load(use.owner());
    var chain = use.chain() + use.id().replaceAll(".*/(?=[\\w$]+\\.)|[(:].*", "") + " > ";
    var next = new ArrayList<Use>(List.of(new Use(use.owner(), "<clinit>()V", chain)));
    var method = type.methods().stream().filter(it -> signature(it).equals(use.member())).findAny();
    method.flatMap(MethodModel::code).stream()
        .flatMap(CodeModel::elementStream)
        .forEach(element -> next.addAll(usesOf(element, chain)));
    var relatives =
        method.isEmpty()
            ? Stream.concat(type.superclass().stream(), type.interfaces().stream())
            : type.findAttribute(Attributes.permittedSubclasses()).stream()
                .flatMap(it -> it.permittedSubclasses().stream());
    relatives.forEach(it -> next.add(new Use(it.asInternalName(), use.member(), chain)));
    return next;
  }

  private static List<Use> usesOf(CodeElement element, String chain) {
    return switch (element) {
      case InvokeInstruction call ->
          List.of(
              new Use(
                  call.owner().asInternalName(),
                  call.name().stringValue() + call.type().stringValue(),
                  chain));
      case FieldInstruction field ->
          List.of(
              new Use(
                  field.owner().asInternalName(),
                  field.name().stringValue() + ":" + field.type().stringValue(),
                  chain));
      case InvokeDynamicInstruction lambda ->
          lambda.bootstrapArgs().stream()
              .filter(DirectMethodHandleDesc.class::isInstance)
              .map(DirectMethodHandleDesc.class::cast)
              .map(
                  it ->
                      new Use(
                          it.owner().descriptorString().replaceAll("^L|;$", ""),
                          it.methodName() + it.lookupDescriptor(),
                          chain))
              .toList();
      default -> List.of();
    };
  }

  private static String signature(MethodModel method) {
    return method.methodName().stringValue() + method.methodType().stringValue();
  }

  private ClassModel load(String name) {
    return classes.computeIfAbsent(
        name,
        _ -> {
          try (var bytes = PureDecisionTest.class.getResourceAsStream("/" + name + ".class")) {
            return ClassFile.of().parse(bytes.readAllBytes());
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
