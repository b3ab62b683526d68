package io.distric.replica.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.TestReplicas;
import io.distric.replica.Waiting;
import io.distric.replica.files.LogSegment;
import io.distric.replica.folder.LogCheck;
import io.distric.replica.supervision.Replicas;
import io.distric.replica.supervision.SupervisedGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Some of three members start with an earlier state of their folders. */
@Tag("slow")
class OldCopyTest {
  private static final int MEMBERS = 3;
  private static final int ENTRIES = 10;
  private static final String SECOND = "second";

  @TempDir private Path dir;

  private final int[] ports = TestReplicas.freePorts(MEMBERS);
  private final Replicas[] replicas = new Replicas[MEMBERS];
  private final LedgerMachine[] machines = new LedgerMachine[MEMBERS];
  private boolean hasSecondLog;

  @BeforeEach
  void startAll() throws IOException {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      start(i);
      members.add(new Member("n" + i, "127.0.0.1:" + ports[i]));
      Waiting.untilLeads(log(0));
      if (i > 0) {
        log(0).setMembers(members).join();
      }
    }
    submit("first", 0, 1, 2);
  }

  @AfterEach
  void stopAll() {
    stop(0, 1, 2);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void shouldStopRatherThanLoseCommittedEntries(boolean isSameTerm, boolean hasOnlyASnapshot)
      throws Exception {
    // given: n1 has not seen n2 after the copy
    stop(1, 2);
    var copy = LogFiles.content(dir.resolve("n2"));
    if (isSameTerm) {
      // The next term is elected twice, because the copy forgets its vote.
      stop(0);
      start(0);
    }
    start(2);
    submit("only", 0, 2);
    List<String> committed = List.copyOf(machines[0].texts());
    stop(2, 0);
    LogFiles.putBack(dir.resolve("n2"), copy);
    start(1, 2);
    submit("other", 1, 2);
    submit("further", 1, 2);
    if (hasOnlyASnapshot) {
      deleteEntries(1, 2);
    }

    // when
    start(0);

    // then
    Waiting.until("n0 stops", () -> replicas[0].hasConflict() && !log(0).status().running());
    assertTrue(replicas[0].recentFault().contains(dir.resolve("n0") + "'"));
    submit("last", 1, 2);
    stop(0);
    LedgerMachine kept = new LedgerMachine();
    LogCheck.replay(files(0).member(), "ledger", kept);
    assertEquals(committed, kept.texts());
  }

  @Test
  void shouldGiveNoVoteAfterTheWitnessHasRestarted() throws IOException {
    // given
    leaveOldCopyOfTheThird();

    // when
    start(1, 2);

    // then
    awaitHealing(2);
    assertNoLeader("ledger", 1, 2);
    start(0);
    assertHave(3 * ENTRIES, 0, 1, 2);
  }

  @Test
  void shouldElectNoLeaderInAnyLogOfAnOldCopy() throws Exception {
    // given: n1 has seen n2 after its copy only in the first log
    addSecondLog();
    var copy = copyOf(2);
    submit("seen", 0, 1, 2);
    awaitConfirmations(1);
    stop(1);
    replicas[0].group(SECOND).submit(new byte[] {'x'}).join();
    long committed = replicas[0].group(SECOND).status().applied();
    stop(2, 0);
    LogFiles.putBack(dir.resolve("n2"), copy);

    // when
    start(1, 2);

    // then
    awaitHealing(2);
    assertNoLeader(SECOND, 1, 2);
    start(0);
    assertHave(2 * ENTRIES, 0, 1, 2);
    for (Replicas member : replicas) {
      Waiting.until("the entry", () -> member.group(SECOND).status().applied() > committed);
    }
  }

  @Tag("all")
  @Test
  void shouldContinueWithoutTheCompleteCopyOnlyIfItIsNamedAsLost() throws Exception {
    // given
    leaveOldCopyOfTheThird();
    start(1, 2);
    awaitHealing(2);

    // when
    var _ = replicas[1].losses().accept(Set.of("n0"));

    // then
    assertHave(2 * ENTRIES, 1, 2);
    start(0);
    Waiting.until("n0 keeps its entries", () -> replicas[0].hasConflict());
  }

  @Tag("all")
  @Test
  void shouldStartFromCopiesOfAllMembersWithTheNewestOne() throws IOException {
    // given
    var oldest = copyOf(1);
    submit("second", 0, 1, 2);
    var older = copyOf(2);
    submit("third", 0, 1, 2);
    awaitConfirmations(0);
    stop(0, 1, 2);
    LogFiles.putBack(dir.resolve("n1"), oldest);
    LogFiles.putBack(dir.resolve("n2"), older);

    // when
    start(0, 1, 2);

    // then
    assertHave(3 * ENTRIES, 0, 1, 2);
  }

  @Tag("all")
  @Test
  void shouldHealWhileTheLeaderStillCountsOnItsEntries() throws IOException {
    // given
    var copy = copyOf(2);
    submit("second", 0, 1, 2);
    awaitConfirmations(0);
    stop(2);
    LogFiles.putBack(dir.resolve("n2"), copy);

    // when
    start(2);

    // then
    Waiting.until("it notices", () -> replicas[2].recentFault().contains("old copy"));
    assertHave(2 * ENTRIES, 0, 1, 2);
  }

  @Tag("all")
  @Test
  void shouldLetAMemberThatWasOnlyAwayVoteAndGetASnapshot() throws Exception {
    // given
    stop(2);
    for (int restart = 0; restart < 2; restart++) {
      stop(0, 1);
      start(0, 1);
      submit("round " + restart, 0, 1);
    }
    deleteEntries(0, 1);
    stop(0, 1);

    // when
    start(1, 2);

    // then
    submit("last", 1, 2);
    assertEquals("", replicas[1].recentFault() + replicas[2].recentFault());
    stop(1, 2);
    assertEquals(files(1).mark().history().terms(), files(2).mark().history().terms());
  }

  /** All are stopped. n1 has seen n2 after its copy, and only n0 has the last entries. */
  private void leaveOldCopyOfTheThird() throws IOException {
    var copy = copyOf(2);
    submit("seen", 0, 1, 2);
    awaitConfirmations(1);
    stop(1);
    submit("only", 0, 2);
    stop(2, 0);
    LogFiles.putBack(dir.resolve("n2"), copy);
  }

  /** n0 leads it, and all have its entries. */
  private void addSecondLog() throws IOException, InterruptedException {
    hasSecondLog = true;
    for (Replicas member : replicas) {
      member.add(new GroupSpec(SECOND, new LedgerMachine()), log(0).members());
    }
    Waiting.until(
        "n0 leads the second log",
        () -> {
          Arrays.stream(replicas)
              .map(member -> member.group(SECOND))
              .filter(log -> log.status().leads())
              .forEach(log -> log.transferLeadership("n0").exceptionally(_ -> null).join());
          ReplicaGroup.Status first = replicas[0].group(SECOND).status();
          return first.leads() && replicas[2].group(SECOND).status().applied() == first.applied();
        });
  }

  private Map<Path, ByteBuffer> copyOf(int member) throws IOException {
    stop(member);
    var copy = LogFiles.content(dir.resolve("n" + member));
    start(member);
    return copy;
  }

  private void awaitConfirmations(int witness) {
    long applied = log(witness).status().applied();
    Waiting.until(
        "n" + witness + " has seen the others",
        () ->
            log(witness).progress().orElseThrow().confirmed().values().stream()
                    .filter(index -> index >= applied)
                    .count()
                == MEMBERS - 1);
  }

  private void deleteEntries(int... members) throws Exception {
    for (int i : members) {
      // A follower passes no entry on in this test, and the renewal needs some.
      if (!log(i).status().leads()) {
        log(leader(members)).transferLeadership("n" + i).join();
        Waiting.untilLeads(log(i));
      }
      long index = log(i).renewFiles();
      Waiting.until("n" + i + " has deleted its entries", () -> beginsAfter(i, index / 2));
    }
  }

  private boolean beginsAfter(int member, long index) {
    try {
      return LogSegment.files(files(member).group().resolve("current")).headMap(index).isEmpty();
    } catch (IOException renamed) {
      return false;
    }
  }

  private void awaitHealing(int member) {
    Waiting.until("n" + member + " heals", () -> !replicas[member].damages().isEmpty());
    assertTrue(replicas[member].damages().getFirst().loss().contains("old copy"));
    assertFalse(log(member).votes());
  }

  private void assertNoLeader(String log, int... members) {
    long end = System.nanoTime() + 3 * TestReplicas.ELECTION_TIMEOUT_MAX.toNanos();
    Waiting.until(
        "the end of some election time-outs",
        () -> {
          Arrays.stream(members)
              .forEach(i -> assertEquals("", replicas[i].group(log).status().leader()));
          return System.nanoTime() - end > 0;
        });
  }

  private void assertHave(int entries, int... members) {
    for (int i : members) {
      Waiting.until(
          "n" + i + " has all entries, and votes",
          () ->
              machines[i].texts().size() == entries
                  && log(i).votes()
                  && !log(i).status().leader().isEmpty());
    }
  }

  /** Adds entries, and waits until some members have applied them. */
  private void submit(String text, int... members) {
    int leader = leader(members);
    for (int n = 0; n < ENTRIES; n++) {
      TestReplicas.apply(replicas[leader], text + " " + n);
    }
    assertHave(machines[leader].texts().size(), members);
  }

  private int leader(int... members) {
    int[] found = {-1};
    Waiting.until(
        "a leader",
        () -> {
          found[0] = Arrays.stream(members).filter(i -> log(i).status().leads()).max().orElse(-1);
          return found[0] >= 0;
        });
    return found[0];
  }

  private void start(int... members) throws IOException {
    for (int i : members) {
      machines[i] = new LedgerMachine();
      List<GroupSpec> logs = new ArrayList<>(List.of(new GroupSpec("ledger", machines[i])));
      if (hasSecondLog) {
        logs.addFirst(new GroupSpec(SECOND, new LedgerMachine()));
      }
      replicas[i] =
          Replicas.open(
              TestReplicas.member(ports[i], TestReplicas.ELECTION_TIMEOUT_MAX),
              files(i).member(),
              logs,
              TestReplicas.PROPOSAL_TIMEOUT,
              () -> "",
              TestReplicas.NO_RELAY);
    }
  }

  private void stop(int... members) {
    Arrays.stream(members)
        .mapToObj(i -> replicas[i])
        .filter(Objects::nonNull)
        .map(open -> CompletableFuture.runAsync(open::close, Thread.ofPlatform()::start))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private LogFiles files(int i) {
    var start = i == 0 ? LocalMember.Start.FOUNDER : LocalMember.Start.JOIN;
    return new LogFiles(LocalMember.in(dir.resolve("n" + i), "test", "n" + i, start, null));
  }

  private SupervisedGroup log(int i) {
    return replicas[i].group("ledger");
  }
}
