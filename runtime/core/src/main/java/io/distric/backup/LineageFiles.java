package io.distric.backup;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files in which a data folder remembers recoveries and lost members. Backups have none, so
 * that a restored cluster replaces nothing.
 *
 * @param data the data folder of a node or of a namespace
 */
public record LineageFiles(Path data) {

  /** Maximum number of remembered predecessors. */
  public static final int PREDECESSORS_MAX = 32;

  /** Has one cluster id on each line. Each replaces those below it. */
  static final String LINEAGE = "lineage";

  private static final String REPLACED = "replaced";

  /** Has the reason why this coordinator stays stopped. */
  private static final String LOST = "lost";

  /** Has one node id on each line. */
  private static final String LOST_MEMBERS = "lost-members";

  /** Returns the ids that a cluster replaces, the newest first. */
  public List<String> predecessors(String cluster) throws IOException {
    return read(LINEAGE).orElse("").lines().dropWhile(id -> !id.equals(cluster)).skip(1).toList();
  }

  /** Stores the ids that a cluster replaces, the newest first. */
  public void setPredecessors(String cluster, List<String> ids) throws IOException {
    Stream<String> lines = Stream.concat(Stream.of(cluster), ids.stream().limit(PREDECESSORS_MAX));
    write(LINEAGE, String.join("\n", lines.toList()));
  }

  /** Keeps nodes from starting with this folder. */
  public void stop(String reason) throws IOException {
    write(REPLACED, reason);
  }

  /** Keeps nodes from starting with the folder of a member that was named as lost. */
  public void stopAsLost(String reason) throws IOException {
    write(LOST, reason);
  }

  /** Returns the ids of the coordinators that an operator has named as lost. */
  public List<String> lostMembers() throws IOException {
    return read(LOST_MEMBERS).orElse("").lines().filter(it -> !it.isBlank()).toList();
  }

  /** Stores the result of {@link #lostMembers}. */
  public void setLostMembers(List<String> nodes) throws IOException {
    if (nodes.isEmpty()) {
      Files.deleteIfExists(data.resolve(LOST_MEMBERS));
    } else {
      write(LOST_MEMBERS, String.join("\n", nodes));
    }
  }

  /** Lifts both kinds of stop. Returns false if there was none. */
  public boolean resume() throws IOException {
    boolean wasLost = Files.deleteIfExists(data.resolve(LOST));
    return Files.deleteIfExists(data.resolve(REPLACED)) || wasLost;
  }

  /**
   * Checks that no successor and no accepted loss has stopped the coordinator.
   *
   * @throws IOException otherwise; the message is for the operator
   */
  public void requireNoStop() throws IOException {
    Optional<String> reason = read(REPLACED);
    if (reason.isPresent()) {
      throw new IOException(withAdvice(reason.get().strip()));
    }
    Optional<String> lost = read(LOST);
    if (lost.isPresent()) {
      throw new IOException(withAdviceForLost(lost.get().strip()));
    }
  }

  /** Adds the next steps to the reason of {@link #stopAsLost}. */
  public String withAdviceForLost(String reason) {
    return ("%s. It stays stopped, and keeps its data in %s, which can have entries that the"
            + " cluster lacks. To join again, move this folder away, and start the node with an"
            + " empty one")
        .formatted(reason, data);
  }

  /** Adds the next steps to the reason of a stop. */
  public String withAdvice(String reason) {
    return ("%1$s. This coordinator stays stopped, and keeps its data in %2$s. To join the new"
            + " cluster, start it with an empty data folder. If the recovery was a mistake, stop"
            + " the new cluster, and run 'distric cluster resume --data %2$s'")
        .formatted(reason, data);
  }

  private Optional<String> read(String name) throws IOException {
    Path file = data.resolve(name);
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  private void write(String name, String text) throws IOException {
    DurableFile.replace(data.resolve(name), text + "\n");
    DurableFile.force(data);
  }
}
