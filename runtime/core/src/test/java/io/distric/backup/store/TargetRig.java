package io.distric.backup.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.distric.backup.BackupInfo;
import io.distric.backup.BackupOutput;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A target in memory. The files of its backups are texts. */
final class TargetRig {

  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  static final Duration EVERY = Duration.ofMinutes(1);
  static final int WITHIN_MINUTES = 10;

  final NavigableMap<String, byte[]> objects = new TreeMap<>();
  final BackupKey key;
  final BackupTarget target;
  final ClusterBackups backups;

  TargetRig(Path dir) throws IOException {
    key = BackupKey.create(dir.resolve("backup.key"));
    backups = node((_, _) -> {});
    target = backups.target();
  }

  /** Returns the backups as another node of the same cluster sees them. */
  ClusterBackups node(MemoryStore.Hook hook) {
    return new ClusterBackups(new BackupTarget("store", new MemoryStore(objects, hook), key), "a");
  }

  static Instant at(int minute) {
    return START.plusSeconds(60L * minute);
  }

  static BackupInfo info(Instant time, String namespace) {
    return new BackupInfo(
        "2", time, "id", "n1", true, Map.of(), namespace, Map.of(), Optional.empty());
  }

  static ClusterBackups.Source files(Instant time, String... files) {
    return upload -> {
      BackupOutput out = upload.part(info(time, ""));
      for (String file : files) {
        out.addLog("log", time, it -> it.write(file.getBytes(ISO_8859_1)));
      }
    };
  }

  static ClusterBackups.Written write(ClusterBackups backups, int minute, String... files)
      throws IOException {
    try {
      return backups.write(at(minute), () -> {}, files(at(minute), files));
    } catch (InterruptedException stopped) {
      throw new InterruptedIOException();
    }
  }

  ClusterBackups.Written write(int minute, String... files) throws IOException {
    return write(backups, minute, files);
  }

  static List<String> read(StoredBackup backup) throws IOException {
    List<String> files = new ArrayList<>();
    backup.read((_, _, _, content) -> files.add(new String(content.readAllBytes(), ISO_8859_1)));
    return files;
  }

  List<String> newest() throws IOException {
    return read(BackupList.of(target).newestBefore(Instant.MAX).orElseThrow());
  }

  /** Reads all backups, the oldest first. */
  List<List<String>> all() throws IOException {
    List<List<String>> all = new ArrayList<>();
    for (BackupName name : BackupList.of(target).names().reversed()) {
      all.add(read(new StoredBackup(target, name)));
    }
    return all;
  }

  List<String> names(String folder) {
    return objects.keySet().stream().filter(name -> name.startsWith(folder)).toList();
  }

  static ReadBack.Result check(ClusterBackups node, int minute) throws IOException {
    return ReadBack.run(node, at(minute), limits(() -> false));
  }

  static ReadBack.Limits limits(BooleanSupplier isLate) {
    return new ReadBack.Limits(Duration.ofMinutes(WITHIN_MINUTES), EVERY, isLate, () -> {});
  }

  void flip(String object) {
    objects.computeIfPresent(
        object,
        (_, bytes) -> {
          bytes[bytes.length - 1] ^= 1;
          return bytes;
        });
  }

  /** Returns the states of all backups, the newest first. */
  List<BackupList.State> states() throws IOException {
    return BackupList.of(target).rows().stream().map(BackupList.Row::state).toList();
  }

  /** Returns a node whose store throws for the calls that begin with a text, such as "get a/". */
  ClusterBackups failing(String calls, IOException failure) {
    return node(
        (call, name) -> {
          if ((call + " " + name).startsWith(calls)) {
            throw failure;
          }
        });
  }
}
