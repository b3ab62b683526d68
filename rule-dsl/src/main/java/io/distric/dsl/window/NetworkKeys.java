package io.distric.dsl.window;

import static io.distric.dsl.window.SortableAddresses.BITS;

import io.distric.dsl.value.Network;
import io.distric.dsl.value.Value;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Stores a network as its first address and its length, so that it precedes those inside it. */
final class NetworkKeys {

  private static final String START = StoredKeys.MARK + "n";
  private static final Pattern STORED =
      Pattern.compile(START + SortableAddresses.PATTERN + "(?:[0-7][0-9a-f]|80)");

  private NetworkKeys() {}

  static String stored(String key) throws BadKeyException {
    Network network = Network.parse(key);
    if (network == null) {
      throw new BadKeyException(
          "'" + key + "' is not a network",
          "write it as 10.0.0.0/8 or 2001:db8::/32, or write a single address");
    }
    Network first = around(network, network.prefix());
    if (!first.equals(network)) {
      throw new BadKeyException(
          "the network '" + key + "' does not begin at its first address",
          "write " + written(stored(first)) + ", or the address alone");
    }
    return stored(network);
  }

  private static String stored(Network network) {
    return START
        + SortableAddresses.text(network)
        + HexFormat.of().toHexDigits((byte) network.prefix());
  }

  static boolean isNetwork(String stored) {
    return stored.startsWith(START) && STORED.matcher(stored).matches();
  }

  static String written(String stored) {
    Network network = read(stored);
    int bits = network.isVersion4() ? network.prefix() - (BITS - 32) : network.prefix();
    return SortableAddresses.written(network) + "/" + bits;
  }

  /** Each key between a network and the address is inside that network, so it limits its length. */
  static Value find(OrderedRows rows, String value) {
    Network address = SortableAddresses.parse(value);
    int bits = BITS;
    while (address != null && bits >= 0) {
      String key = rows.keyBefore(stored(around(address, bits)) + '\0');
      if (key == null || !isNetwork(key)) {
        break;
      }
      Network network = read(key);
      int shared = sharedBits(network, address);
      if (shared >= network.prefix() && rows.row(key) instanceof Value.Fields row) {
        return row;
      }
      bits = Math.min(shared, Math.min(bits, network.prefix()) - 1);
    }
    return Value.Missing.MISSING;
  }

  private static Network read(String stored) {
    int prefix = HexFormat.fromHexDigits(stored, stored.length() - 2, stored.length());
    return SortableAddresses.read(stored, START.length(), prefix);
  }

  /** Returns the network of a length that contains an address. */
  private static Network around(Network address, int bits) {
    return new Network(address.high() & mask(bits), address.low() & mask(bits - Long.SIZE), bits);
  }

  private static long mask(int bits) {
    return bits <= 0 ? 0 : -1L << Math.max(0, Long.SIZE - bits);
  }

  private static int sharedBits(Network one, Network other) {
    return one.high() == other.high()
        ? Long.SIZE + Long.numberOfLeadingZeros(one.low() ^ other.low())
        : Long.numberOfLeadingZeros(one.high() ^ other.high());
  }
}
