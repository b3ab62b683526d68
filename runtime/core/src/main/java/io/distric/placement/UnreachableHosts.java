package io.distric.placement;

import io.distric.command.Command;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Partner;
import io.distric.protocol.TaskReferences;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the attempts that got no connection, by host. Confined to its owner's context. */
public final class UnreachableHosts {

  private static final int HOSTS_MAX = 20;

  /** A host is forgotten this long after its last failure. */
  private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * The server of some tasks.
   *
   * @param host see {@link Partner#host}; empty if it is unknown
   * @param connection empty if the tasks have none
   */
  public record Host(String type, String host, String connection) {}

  private record Failures(int count, long lastNanos) {}

  /** The host with the oldest last failure is the first. */
  private final SequencedMap<Host, Failures> hosts = new LinkedHashMap<>();

  static boolean isUnreachable(Command.FailTask failure) {
    return TaskError.CONNECT_FAILED.code().equals(failure.exactCode())
        || TaskError.CONNECT_TIMEOUT.code().equals(failure.exactCode());
  }

  /**
   * Counts a failure.
   *
   * @param message of an HTTP task, begins with the address that it has called last
   */
  void add(String type, TaskReferences references, String message, long nanos) {
    TaskReferences.Connection connection = references.connection();
    boolean isSecret =
        Stream.concat(
                references.secrets().stream(),
                connection == null ? Stream.empty() : connection.secrets().stream())
            .anyMatch(secret -> secret.pointer().endsWith("url"));
    String address = isSecret ? "" : Partner.ofUrl(message.split(" ", 2)[0]);
    Host host =
        new Host(
            type,
            new Partner(type, address).host(_ -> ""),
            connection == null ? "" : connection.name());
    Failures earlier = hosts.get(host);
    hosts.putLast(host, new Failures(earlier == null ? 1 : earlier.count + 1, nanos));
    if (hosts.size() > HOSTS_MAX) {
      hosts.pollFirstEntry();
    }
  }

  /** Returns the number of failures of each host whose last one is recent. */
  Map<Host, Integer> recent(long nanos) {
    hosts.values().removeIf(failures -> nanos - failures.lastNanos > KEEP_NANOS);
    return hosts.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().count));
  }
}
