package io.distric.verticle.backup;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.distric.backup.BackupOutput;
import io.distric.replica.StateCopy;
import io.distric.storage.JournalCopy;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** The states and journals of a namespace at one moment. Confined to one thread. */
final class NamespaceCopy implements Closeable {

  private static final int BUFFER_BYTES = 1 << 16;

  /** By the names of the logs. */
  final SequencedMap<String, StateCopy> states = new LinkedHashMap<>();

  /** By partition; empty for a backup without history. */
  final List<JournalCopy> journals = new ArrayList<>();

  private final Map<String, FileChannel> stored = new LinkedHashMap<>();

  /**
   * Moves the states to files without names. Until then, each keeps the node from deleting instance
   * files, which must not depend on a store that can hang.
   */
  void store(Path folder) throws IOException {
    while (!states.isEmpty()) {
      Map.Entry<String, StateCopy> next = states.pollFirstEntry();
      try (StateCopy copy = next.getValue()) {
        Path name = Files.createTempFile(folder, "backup", ".tmp");
        FileChannel file = FileChannel.open(name, READ, WRITE, DELETE_ON_CLOSE);
        stored.put(next.getKey(), file);
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
        copy.state().writeTo(out);
        out.flush();
      }
    }
  }

  /** Closes each part when it is written, so that a slow receiver keeps less in use. */
  void writeTo(BackupOutput backup, Instant now) throws IOException {
    for (Map.Entry<String, FileChannel> log : stored.entrySet()) {
      try (FileChannel file = log.getValue()) {
        backup.addLog(log.getKey(), now, Channels.newInputStream(file.position(0))::transferTo);
      }
    }
    while (!states.isEmpty()) {
      Map.Entry<String, StateCopy> next = states.pollFirstEntry();
      try (StateCopy copy = next.getValue()) {
        backup.addLog(next.getKey(), now, copy.state()::writeTo);
      }
    }
    for (int p = 0; p < journals.size(); p++) {
      int partition = p;
      journals
          .get(p)
          .writeTo(
              (name, changed, content) -> backup.addJournal(partition, name, changed, content));
    }
  }

  @Override
  public void close() throws IOException {
    states.values().forEach(StateCopy::close);
    for (FileChannel file : stored.values()) {
      file.close();
    }
    for (JournalCopy journal : journals) {
      journal.close();
    }
  }
}
