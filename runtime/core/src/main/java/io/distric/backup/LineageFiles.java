package io.distric.backup;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files in which a data folder remembers recoveries. Backups have neither, so that a restored
 * cluster replaces nothing.
 *
 * @param data the data folder of a node or of a namespace
 */
public record LineageFiles(Path data) {

  /** Maximum number of remembered predecessors. */
  public static final int PREDECESSORS_MAX = 32;

  /** Has one cluster id on each line. Each replaces those below it. */
  static final String LINEAGE = "lineage";

  private static final String REPLACED = "replaced";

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

  /** Lifts the stop. Returns false if there was none. */
  public boolean resume() throws IOException {
    return Files.deleteIfExists(data.resolve(REPLACED));
  }

  /**
   * Checks that no successor has stopped the coordinator.
   *
   * @throws IOException otherwise; the message is for the operator
   */
  public void requireNoStop() throws IOException {
    Optional<String> reason = read(REPLACED);
    if (reason.isPresent()) {
      throw new IOException(withAdvice(reason.get().strip()));
    }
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
