package io.distric.replica.damage;

import io.distric.replica.LogDamage;
import io.distric.replica.correction.InstalledSnapshot;
import io.distric.replica.correction.MetadataCheck;
import io.distric.replica.correction.TermFile;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Changes the files of a closed log as its {@link LogInspection} requires. */
public final class LogRepair {

  /** More entries than a log commits between two marks. */
  private static final long UNSEEN_ENTRIES_MAX = 5000;

  private LogRepair() {}

  /**
   * A log that Ratis can open.
   *
   * @param group its folder
   * @param mark the mark with which it begins to run
   * @param last its last entry
   * @param damages what the inspection has found
   */
  public record Repaired(
      Path group, MarkFile file, LogMark mark, TermIndex last, List<LogDamage> damages) {}

  /** Repairs a log that does not {@linkplain LogInspection#refuses refuse} to open. */
  public static Repaired run(LogInspection log) throws IOException {
    if (log.isNew) {
      log.markFile.delete();
      DurableFile.deleteAll(log.group);
      return new Repaired(log.group, log.markFile, log.mark, LogMark.START, List.of());
    }
    List<LogDamage> damages = log.damages();
    Healing loss = log.loss;
    // The new term ends that of a leader which still counts on the lost entries.
    long term = loss == null ? log.vote.term() : Math.max(log.vote.term(), loss.term() + 1);
    LogMark mark = mark(log, loss);
    if (loss != null) {
      // The repair removes the other evidence of the loss.
      log.markFile.replace(mark);
    }
    repairFiles(log, term, false);
    return new Repaired(log.group, log.markFile, mark, log.last(), damages);
  }

  /**
   * Declares the usable entries of a log complete. Entries without effect take the place of the
   * lost ones, because journals and clients know their indexes.
   *
   * @param seen the highest term and the highest index that are known from elsewhere
   * @param commands entries that follow
   */
  public static void acceptLoss(LogInspection log, TermIndex seen, List<byte[]> commands)
      throws IOException {
    Healing loss = log.loss;
    long term =
        Math.max(
                seen.getTerm(),
                loss == null ? log.vote.term() : Math.max(log.vote.term(), loss.term()))
            + 1;
    long index = Math.max(seen.getIndex(), log.last().getIndex());
    if (loss != null) {
      index = Math.max(index, loss.requiredIndex());
      log.markFile.replace(mark(log, loss));
    }
    repairFiles(log, term, true);
    new SegmentRepair(log).fill(TermIndex.valueOf(term, index + UNSEEN_ENTRIES_MAX), commands);
    log.markFile.replace(mark(log, null));
  }

  private static LogMark mark(LogInspection log, @Nullable Healing loss) {
    LogMark old = log.mark;
    TermIndex committed = old.committed();
    boolean isThere =
        log.last().compareTo(committed) >= 0 && log.last().getIndex() >= committed.getIndex();
    TermIndex kept = isThere ? committed : log.entries.snapshots().intact();
    return new LogMark(
        old.log(),
        new LogMark.Election(old.election().term(), "", ""),
        kept,
        null,
        loss != null && old.members() == null ? log.members.file() : old.members(),
        loss,
        isThere ? old.history() : old.history().upTo(kept),
        old.confirmed());
  }

  private static void repairFiles(LogInspection log, long term, boolean closes) throws IOException {
    Path current = Files.createDirectories(log.group.resolve("current"));
    InstalledSnapshot.recover(log.group);
    if (log.vote.condition() != Condition.INTACT || term > log.vote.term()) {
      TermFile.write(log.group, term, log.member.nodeId());
      DurableFile.force(current);
    }
    LogEntryProto members = log.members.file();
    if (members == null) {
      Files.deleteIfExists(MetadataCheck.membersFile(log.group));
    } else if (log.members.condition() != Condition.INTACT) {
      DurableFile.replace(MetadataCheck.membersFile(log.group), members.toByteArray());
    }
    new SegmentRepair(log).run(closes);
  }
}
