package io.distric.replica.damage;

import io.distric.replica.LocalMember;
import io.distric.replica.LogDamage;
import io.distric.replica.LogDamage.Outcome;
import io.distric.replica.LogMachine;
import io.distric.replica.correction.MetadataCheck;
import io.distric.replica.correction.TermCopy;
import io.distric.replica.correction.TermFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Compares the files of a closed log with each other and with its mark. Changes nothing. */
public final class LogInspection {

  /** More terms than can have passed without a trace in the files. */
  public static final long UNSEEN_TERMS_MAX = 1000;

  final LocalMember member;
  final Path group;
  final MarkFile markFile;
  final LogMark mark;
  final StoredEntries entries;
  final StoredVote vote;
  final StoredMembers members;

  /** Whether the log has never run here. A crash can have interrupted its creation. */
  final boolean isNew;

  /** The loss that this start or an earlier one has found; null if there is none. */
  final @Nullable Healing loss;

  private final boolean hasMark;
  private final boolean isSole;

  /**
   * Reads all files of a log.
   *
   * @param group its folder, which need not exist
   * @param isListed whether the list of the stored logs has it
   */
  public LogInspection(LocalMember member, String log, Path group, boolean isListed)
      throws IOException {
    this.member = member;
    this.group = group;
    markFile = new MarkFile(member, group);
    entries = new StoredEntries(group);
    boolean isBlank =
        !isListed
            && TermFile.read(group).isEmpty()
            && TermCopy.read(group).isEmpty()
            && entries.provenIndex(false) < 0;
    // A node joins only after the others have removed the member to which an old mark belongs.
    boolean joins = isBlank && member.start() == LocalMember.Start.JOIN;
    Optional<LogMark> found = markFile.read().filter(_ -> !joins);
    hasMark = found.isPresent();
    isNew = isBlank && !hasMark;
    mark = found.orElseGet(() -> LogMark.empty(log));
    vote = StoredVote.of(group, mark.election(), entries.last());
    members = StoredMembers.of(member.nodeId(), group, mark, entries);
    isSole = member.alone() || members.ids().equals(Set.of(member.nodeId()));
    loss = isNew ? null : findLoss();
  }

  private @Nullable Healing findLoss() {
    long last = entries.last().getIndex();
    long required = requiredIndex();
    if (required > last) {
      return loss(
          entries.fileAfterLast(), "the entries %d to %d are lost".formatted(last + 1, required));
    }
    boolean hadEntries = vote.condition() == Condition.LOST || members.file() != null;
    if (!hasMark && last < 0 && hadEntries) {
      return loss(group, "all its entries are lost");
    }
    if (!isSole && vote.condition() == Condition.LOST) {
      return loss(TermFile.file(group), "the vote of this node is lost");
    }
    Healing earlier = earlierLoss();
    return earlier == null && !isSole && members.condition() == Condition.LOST
        ? loss(MetadataCheck.membersFile(group), "the list of its members is lost")
        : earlier;
  }

  private long requiredIndex() {
    TermIndex last = entries.last();
    TermIndex closedAt = closedAt();
    long required = entries.provenIndex(hasMark && (closedAt != null || mark.closedAt() == null));
    if (closedAt != null && !isSole) {
      // The leader may have committed entries of which this node only knew that it had them.
      required = Math.max(required, closedAt.getIndex());
    }
    return last.compareTo(mark.committed()) < 0
        ? Math.max(required, Math.max(last.getIndex() + 1, mark.committed().getIndex()))
        : Math.max(required, last.getIndex());
  }

  /** The end of the log, if it was closed in order and has not run since. */
  private @Nullable TermIndex closedAt() {
    TermIndex closedAt = mark.closedAt();
    return Files.exists(MarkFile.seal(group)) && vote.term() <= mark.election().term()
        ? closedAt
        : null;
  }

  private @Nullable Healing earlierLoss() {
    Healing earlier = mark.healing();
    return earlier == null || earlier.endsWith(entries.last()) ? null : earlier;
  }

  private Healing loss(Path file, String text) {
    Healing earlier = earlierLoss();
    long term = vote.term() + (vote.condition() == Condition.LOST ? UNSEEN_TERMS_MAX : 0);
    boolean knowsTerm = earlier == null && term == mark.election().term();
    TermIndex closedAt = knowsTerm ? closedAt() : null;
    return new Healing(
        term,
        Math.max(requiredIndex(), earlier == null ? -1 : earlier.requiredIndex()),
        closedAt == null ? TermIndex.valueOf(term + 1, 0) : closedAt,
        knowsTerm ? mark.election().leader() : "",
        group.relativize(file).toString(),
        text,
        false);
  }

  /** Whether the log must not open: it has a loss that no other member can make up for. */
  public boolean refuses() {
    // Without a mark, nothing limits the terms in which this node may have voted.
    return loss != null && (isSole || (!hasMark && vote.condition() == Condition.LOST));
  }

  /** Whether this node runs the log without other members. */
  public boolean isSole() {
    return isSole;
  }

  public boolean hasLoss() {
    return loss != null;
  }

  /** The last usable entry. */
  public TermIndex last() {
    return entries.last();
  }

  /** The last usable entry in the folder of a log. */
  public static TermIndex lastUsable(Path group) throws IOException {
    return new StoredEntries(group).last();
  }

  /** The node ids of the last known members of a log. Reads its entries only if in doubt. */
  public static Set<String> memberIds(LocalMember member, String log, Path group)
      throws IOException {
    LogMark mark = new MarkFile(member, group).read().orElseGet(() -> LogMark.empty(log));
    Optional<StoredMembers> agreed = StoredMembers.agreed(group, mark);
    return agreed.isPresent()
        ? agreed.get().ids()
        : StoredMembers.of(member.nodeId(), group, mark, new StoredEntries(group)).ids();
  }

  /** The members that their file names after a repair. */
  public Set<RaftPeerProto> storedMembers() {
    LogEntryProto file = members.file();
    return file == null ? Set.of() : StoredMembers.peers(file);
  }

  /** Gives a machine the state after the last usable entry. */
  public void replay(LogMachine machine) throws IOException {
    entries.replay(machine);
  }

  /** Size of the longest entry in bytes. */
  public int longestEntry() {
    return entries.segments().stream().mapToInt(SegmentScan::longestEntry).max().orElse(0);
  }

  /** The loss, or else the lesser damage. A write that a crash has interrupted is no damage. */
  public List<LogDamage> damages() {
    if (loss != null) {
      Outcome outcome = refuses() ? Outcome.REFUSES : Outcome.HEALS;
      return List.of(damage(group.resolve(loss.file()), outcome, loss.loss()));
    }
    List<LogDamage> found = new ArrayList<>();
    if (last().getIndex() < mark.committed().getIndex()) {
      String text =
          "it had entries up to %d, and has lost some".formatted(mark.committed().getIndex());
      found.add(damage(group, Outcome.REPORTED, text));
    }
    for (Path file : isNew ? List.<Path>of() : repairable()) {
      found.add(damage(file, Outcome.REPAIRS, "other files have all that the log needs"));
    }
    return found;
  }

  private List<Path> repairable() {
    List<Path> files = new ArrayList<>(entries.snapshots().unusable());
    for (SegmentScan scan : entries.segments()) {
      boolean isTorn =
          scan.segment().open() && scan.hasHeader() && scan.isTornAt(scan.intactUntil(), true);
      if (!scan.isWhole() && !isTorn) {
        files.add(scan.segment().file());
      }
    }
    if (vote.condition() != Condition.INTACT) {
      files.add(TermFile.file(group));
    }
    if (members.condition() != Condition.INTACT) {
      files.add(MetadataCheck.membersFile(group));
    }
    return files;
  }

  private LogDamage damage(Path file, Outcome outcome, String text) {
    long last = last().getIndex();
    long required =
        loss == null ? Math.max(last, mark.committed().getIndex()) : loss.requiredIndex();
    return new LogDamage(mark.log(), file, outcome, text, last, required);
  }
}
