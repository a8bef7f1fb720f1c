package network.mandala.peer.log;

import java.time.Clock;
import java.util.Locale;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** Sends SLF4J's entries to the standard output. Logback would slow down every command's start. */
public final class PeerLogging implements SLF4JServiceProvider {
  // SLF4J creates the provider, so its settings travel as system properties.
  private static final String LEVEL = "mandala.peer.log.level";
  private static final String FORMAT = "mandala.peer.log.format";

  /** Has an effect only before the first logger is created. */
  public static void install(String level, LogFormat format) {
    System.setProperty(LEVEL, level.toUpperCase(Locale.ROOT));
    System.setProperty(FORMAT, format.name());
    System.setProperty("slf4j.internal.verbosity", "WARN");
    System.setProperty("slf4j.provider", PeerLogging.class.getName());
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    var level = Level.valueOf(System.getProperty(LEVEL));
    var format = LogFormat.valueOf(System.getProperty(FORMAT));
    return name -> new LineLogger(name, level, format, Clock.systemUTC(), System.out::println);
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return new BasicMarkerFactory();
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0.99";
  }

  @Override
  public void initialize() {}
}
