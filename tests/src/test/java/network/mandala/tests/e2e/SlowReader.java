package network.mandala.tests.e2e;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.locks.LockSupport;

/** Takes half a megabyte a second, so that Kubernetes still has output when its command ends. */
final class SlowReader extends ByteArrayOutputStream {
  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    LockSupport.parkNanos(length * 2000L);
    super.write(bytes, offset, length);
  }
}
