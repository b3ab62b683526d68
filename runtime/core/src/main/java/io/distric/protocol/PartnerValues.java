package io.distric.protocol;

import io.distric.command.Command;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.Connections;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The number of slots that {@link Partner}s share, and the hosts of the connections, as values in
 * the state of each partition. The engine knows neither the workers nor the catalog, so the leader
 * copies them there.
 */
public final class PartnerValues {

  private static final String SLOTS = "partner-slots/";
  private static final String HOSTS = "partner-hosts";

  /** A value has at most 64 KiB. Further connections are named without their hosts. */
  private static final int HOSTS_CHARS_MAX = 20_000;

  private PartnerValues() {}

  /** Returns the share of a partition in the slots of a type; 0: unknown. */
  public static int slots(String type, Map<String, byte[]> stored) {
    byte[] value = stored.get(SLOTS + type);
    return value == null ? 0 : ByteBuffer.wrap(value).getInt();
  }

  /** Returns the {@link Partner#name} for the URL of a connection, or an empty text. */
  public static String host(String connection, Map<String, byte[]> stored) {
    return new String(stored.getOrDefault(HOSTS, new byte[0]), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(connection + ' '))
        .map(line -> line.substring(connection.length() + 1))
        .findFirst()
        .orElse("");
  }

  /** Returns a line for each connection of a checked model, with its name and its host. */
  public static String hosts(Model model) {
    Connections connections = new Connections(model);
    StringBuilder lines = new StringBuilder();
    for (Configured connection : model.connections()) {
      for (Expr.Entry setting : connections.settings(connection)) {
        String host = setting.key().equals("url") ? Partner.ofWritten(setting) : null;
        if (host != null && lines.length() < HOSTS_CHARS_MAX) {
          lines.append(connection.name()).append(' ').append(host).append('\n');
        }
      }
    }
    return lines.toString();
  }

  /**
   * Returns the commands that bring the stored values in line. A type without workers keeps its
   * number, because the next worker gets tasks before the next number is stored.
   *
   * @param slots of all workers together, by task type
   * @param hosts see {@link #hosts}
   */
  public static List<Command> changes(
      Map<String, Long> slots, int partitions, String hosts, Map<String, byte[]> stored) {
    List<Command> changes = new ArrayList<>();
    new TreeMap<>(slots)
        .forEach(
            (type, total) -> {
              int share = Math.clamp(total / partitions, 1, Integer.MAX_VALUE);
              if (share != slots(type, stored)) {
                byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(share).array();
                changes.add(new Command.SetValue(SLOTS + type, value, null));
              }
            });
    byte[] wanted = hosts.isEmpty() ? null : hosts.getBytes(StandardCharsets.UTF_8);
    if (!Arrays.equals(wanted, stored.get(HOSTS))) {
      changes.add(new Command.SetValue(HOSTS, wanted, null));
    }
    return changes;
  }
}
