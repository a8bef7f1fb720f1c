package network.mandala.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** A CIDR block, such as 10.0.0.0/8. */
public record AddressRange(byte[] prefix, int bits) {

  public static AddressRange parse(String cidr) {
    var parts = cidr.split("/", -1);
    if (parts.length != 2 || !parts[0].matches("[0-9.]+|[0-9a-fA-F:]*:[0-9a-fA-F:.]*")) {
      throw new IllegalArgumentException("'" + cidr + "' is not a CIDR range such as 10.0.0.0/8");
    }
    try {
      // Digits, dots and colons only: nothing is looked up.
      var address = InetAddress.getByName(parts[0]);
      int bits = Integer.parseInt(parts[1]);
      if (bits < 0 || bits > address.getAddress().length * Byte.SIZE) {
        throw new IllegalArgumentException("'" + cidr + "' has an invalid prefix length");
      }
      return new AddressRange(address.getAddress(), bits);
    } catch (UnknownHostException | NumberFormatException e) {
      throw new IllegalArgumentException("'" + cidr + "' is not a CIDR range", e);
    }
  }

  public boolean contains(InetAddress address) {
    var bytes = address.getAddress();
    if (bytes.length != prefix.length) {
      return false;
    }
    int whole = bits / Byte.SIZE;
    if (!Arrays.equals(bytes, 0, whole, prefix, 0, whole)) {
      return false;
    }
    int rest = bits % Byte.SIZE;
    int mask = 0xff & (0xff << (Byte.SIZE - rest));
    return rest == 0 || (bytes[whole] & mask) == (prefix[whole] & mask);
  }
}
