package network.mandala.terminal;

/** Does something when it is closed, or when the process is ended before. */
public final class AtExit implements AutoCloseable {
  private final Runnable last;
  private final Thread hook;

  public AtExit(Runnable last) {
    this.last = last;
    this.hook = new Thread(last);
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    if (cancel()) {
      last.run();
    }
  }

  /** Removes the hook without running it. Returns false if the process is already ending. */
  public boolean cancel() {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      return false;
    }
  }
}
