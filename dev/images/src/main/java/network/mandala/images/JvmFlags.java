package network.mandala.images;

import java.util.List;
import java.util.stream.Stream;

/**
 * How the virtual machines of our processes start. All have the optimizing compiler: only its code
 * uses the processor's instructions for AES and SHA, without which TLS moves 25 MB/s.
 */
public final class JvmFlags {
  /** Of every process. The heap follows the container's limit. */
  private static final List<String> EVERY =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:+UseCompactObjectHeaders",
          "-XX:MaxRAMPercentage=60",
          "-XX:MinHeapFreeRatio=20",
          "-XX:MaxHeapFreeRatio=40",
          // One full collection gives back all that is free beyond that.
          "-XX:-ShrinkHeapInSteps",
          // Gives back what the start needed outside the heap.
          "-XX:TrimNativeHeapInterval=60000",
          // The class cache where it expects to be: its pages then stay clean, and replicas on one
          // node share them. Elsewhere it would be rewritten, into 25 MB of each process's own.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // Cached adapters are machine code for the processor that built the image. On another
          // one, they can crash the JVM (JDK-8388703).
          "-XX:-AOTAdapterCaching",
          // The curve of signatures is a library in C.
          "--enable-native-access=ALL-UNNAMED",
          // Guava asks for memory in a way that the JDK warns about.
          "--sun-misc-unsafe-memory-access=allow",
          "-Xlog:aot=off",
          "-Xlog:cds=off");

  /**
   * The optimizing compiler begins early for ciphers and hashes, and fifty times later than usual
   * for all else: a start would otherwise take a third more CPU.
   */
  private static final List<String> OPTIMIZING_LATE =
      with(
          EVERY,
          "-XX:Tier4InvocationThreshold=250000",
          "-XX:Tier4MinInvocationThreshold=30000",
          "-XX:Tier4CompileThreshold=750000",
          "-XX:Tier4BackEdgeThreshold=2000000",
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01",
          "-XX:CompileCommand=CompileThresholdScaling,sun.security.provider.*::*,0.01");

  /**
   * For processes under load. What their training ran too seldom to optimize would otherwise wait
   * 250 times as long for its profile.
   */
  private static final List<String> OPTIMIZING_SOON =
      with(EVERY, "-XX:-AOTReplayTraining", "-XX:ReservedCodeCacheSize=64m");

  /**
   * For processes that wait for others most of the time, where a fast start and little memory
   * count.
   */
  public static final List<String> WAITING = with(OPTIMIZING_LATE, "-XX:MaxNewSize=8m");

  /**
   * For the activator, which mostly waits, but passes on every request of a protected agent. A late
   * optimizing compiler would leave the first quarter of a million to slower code.
   */
  public static final List<String> PROXYING = with(OPTIMIZING_SOON, "-XX:MaxNewSize=8m");

  /**
   * For processes that answer thousands of requests in a second. Young objects get half as much
   * room as old ones: that of some hundred requests on one server, and more in a large
   * installation.
   */
  public static final List<String> SERVING =
      with(OPTIMIZING_SOON, "-XX:NewSize=16m", "-XX:MaxNewSize=48m");

  /**
   * For the operator, which runs thousands of methods too seldom for the optimizing compiler. So
   * their code gathers no profile, and reflection generates no class for each getter and setter.
   */
  public static final List<String> RECONCILING =
      with(
          OPTIMIZING_LATE,
          "-XX:-C1ProfileBranches",
          "-XX:-C1ProfileCalls",
          "-XX:-C1ProfileCheckcasts",
          "-XX:-C1ProfileInlinedCalls",
          "-XX:-C1ProfileVirtualCalls",
          "-Djava.lang.invoke.MethodHandle.CUSTOMIZE_THRESHOLD=-1",
          // Registry tokens are signed with RSA.
          "-XX:CompileCommand=CompileThresholdScaling,java.math.BigInteger::*,0.01",
          // What the running reconciles hold must not outlive a collection.
          "-XX:NewSize=24m",
          "-XX:MaxNewSize=24m");

  /** For a process that shares its container with a model, whose memory it must not take. */
  public static final List<String> BESIDE_A_MODEL =
      with(OPTIMIZING_LATE, "-Xmx128m", "-Donnxruntime.native.path=" + NativeLibraries.FOLDER);

  private JvmFlags() {}

  private static List<String> with(List<String> flags, String... more) {
    return Stream.concat(flags.stream(), Stream.of(more)).toList();
  }
}
