package network.mandala.peer;

import java.io.PrintWriter;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.peer.config.Setting;
import network.mandala.peer.log.LogFormat;
import network.mandala.peer.log.PeerLogging;
import network.mandala.terminal.AtExit;
import network.mandala.terminal.Failure;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

@Command(
    name = "start",
    description =
        "Runs the peer until Ctrl-C or SIGTERM. Running jobs then get 20 seconds to finish.",
    modelTransformer = SettingOptions.class)
final class StartCommand extends PeerCommand {
  private static final Duration MAX_STOP = Duration.ofSeconds(28);

  @Override
  void run(PrintWriter out) {
    serve(command);
  }

  static void serve(CommandSpec command) {
    // Java checks the signature of the library's jar at its first use, which takes long.
    Thread.ofPlatform()
        .name("preload")
        .daemon()
        .start(() -> Ed25519PrivateKey.generate(new SecureRandom()));
    // llama-server may close a connection after a stream, just as the next call reuses it.
    System.setProperty("jdk.httpclient.enableAllMethodRetry", "true");
    var config = SettingOptions.load(command);
    PeerLogging.install(
        config.text(Setting.LOG_LEVEL),
        config.isOn(Setting.JSON_LOGGING) ? LogFormat.JSON : LogFormat.TEXT);
    var log = LoggerFactory.getLogger(StartCommand.class);
    var version = command.root().version()[0].replaceFirst("^\\S+ ", "");
    log.info("RAIS Network, Mandala {}", version);

    var failure = new LinkedBlockingQueue<Failure>();
    var stopped = new CountDownLatch(1);
    var main = Thread.currentThread();
    var peer = new RunningPeer(config, failure::add, Clock.systemUTC());
    var onSignal = new AtExit(() -> stop(main, stopped));
    try {
      peer.start(version);
      throw failure.take();
    } catch (InterruptedException _) {
      log.info("Shutting down");
    } finally {
      onSignal.cancel();
      peer.stop();
      stopped.countDown();
    }
  }

  /** A stop that was asked for is a success, whereas Java would exit with the signal's number. */
  private static void stop(Thread main, CountDownLatch stopped) {
    main.interrupt();
    boolean isClean;
    try {
      isClean = stopped.await(MAX_STOP.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      isClean = false;
    }
    LoggerFactory.getLogger(StartCommand.class)
        .info(isClean ? "Stopped" : "Stopped before all parts had ended");
    Runtime.getRuntime().halt(isClean ? ExitCode.OK : ExitCode.SOFTWARE);
  }
}
