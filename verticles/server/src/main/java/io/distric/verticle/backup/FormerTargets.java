package io.distric.verticle.backup;

import io.distric.command.Command.SetValue;
import io.distric.verticle.running.RunningNamespace;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Remembers where this cluster, and those from which it was restored, have written backups. The
 * value has a line for each place: the hash of the target, and the folder of the cluster.
 */
final class FormerTargets {

  private static final String KEY = "backups/former";
  private static final int PLACES_MAX = 10;

  private FormerTargets() {}

  /** Returns the folders of the clusters with backups in another target than that of this node. */
  static List<String> folders(RunningNamespace home) {
    String current = BackupState.targetHash(home.config.backup()) + " ";
    return places(home).stream()
        .filter(place -> !place.startsWith(current))
        .map(place -> place.substring(place.indexOf(' ') + 1))
        .distinct()
        .toList();
  }

  /** Returns the commands that store the first state of a target, and remember the last place. */
  static List<SetValue> replaceWith(RunningNamespace home, BackupState first) {
    List<String> places = places(home);
    if (places.isEmpty()) {
      return List.of(first.toCommand());
    }
    byte[] value = String.join("\n", places).getBytes(StandardCharsets.UTF_8);
    return List.of(new SetValue(KEY, value, null), first.toCommand());
  }

  /** Returns the newest place first. */
  private static List<String> places(RunningNamespace home) {
    byte[] earlier = home.table.values().getOrDefault(KEY, new byte[0]);
    Stream<String> last =
        BackupState.stored(home).stream()
            // The state in the first backup of a cluster does not know of this backup.
            .filter(it -> it.saved() || !it.owner().startsWith(home.identity.clusterId() + "\n"))
            .map(it -> it.owner().substring(it.owner().lastIndexOf('\n') + 1) + " " + it.folder());
    return Stream.concat(last, new String(earlier, StandardCharsets.UTF_8).lines())
        .distinct()
        .limit(PLACES_MAX)
        .toList();
  }
}
