package io.distric.replica.damage;

import io.distric.replica.LocalMember;
import io.distric.replica.LogDamage;
import io.distric.replica.files.LogSegment;
import io.distric.replica.folder.GroupFolders;
import io.distric.replica.folder.LogCheck;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;

/** The files of the log {@code ledger} of a member, and ways to damage them. */
record LogFiles(LocalMember member) {

  enum Harm {
    MISSING,
    EMPTY,
    HALF,
    BIT,
    /** The first entry then seems to reach beyond its end. */
    LENGTH_BIT;

    void to(Path file) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      switch (this) {
        case MISSING -> Files.delete(file);
        case EMPTY -> Files.write(file, new byte[0]);
        case HALF -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
        case BIT -> flip(file, bytes.length / 2, 1);
        case LENGTH_BIT -> flip(file, LogSegment.HEADER_BYTES, 0x80);
      }
    }
  }

  static void flip(Path file, int at, int mask) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= (byte) mask;
    Files.write(file, bytes);
  }

  Path group() {
    return member.dir().resolve(new GroupFolders(member).id("ledger").toString());
  }

  Path lastSegment() throws IOException {
    return LogSegment.files(group().resolve("current")).lastEntry().getValue();
  }

  LogMark mark() throws IOException {
    return new MarkFile(member, group()).read().orElseThrow();
  }

  /** Leaves the mark as a crash does, without some of the last entries. */
  void crash(int unmarked) throws IOException {
    MarkFile file = new MarkFile(member, group());
    LogMark last = file.read().orElseThrow();
    var committed =
        TermIndex.valueOf(last.committed().getTerm(), last.committed().getIndex() - unmarked);
    file.replace(
        new LogMark(
            last.log(),
            last.election(),
            committed,
            null,
            last.members(),
            null,
            last.history().upTo(committed),
            last.confirmed()));
    Files.delete(MarkFile.seal(group()));
  }

  List<LogDamage.Outcome> outcomes() throws IOException {
    return LogCheck.inspect(member).stream().map(LogDamage::outcome).toList();
  }

  /** The content of all files below a folder. */
  static Map<Path, ByteBuffer> content(Path folder) throws IOException {
    Map<Path, ByteBuffer> content = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        content.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
      }
    }
    return content;
  }

  static void putBack(Path folder, Map<Path, ByteBuffer> content) throws IOException {
    DurableFile.deleteAll(folder);
    for (var file : content.entrySet()) {
      byte[] bytes = new byte[file.getValue().limit()];
      file.getValue().get(0, bytes);
      Files.createDirectories(file.getKey().resolveSibling(""));
      Files.write(file.getKey(), bytes);
    }
  }
}
