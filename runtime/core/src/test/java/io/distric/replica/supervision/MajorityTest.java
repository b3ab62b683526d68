package io.distric.replica.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.LogProgress;
import io.distric.replica.Member;
import io.distric.replica.Peers;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.ScriptedLeader;
import io.distric.replica.TestReplicas;
import io.distric.replica.Waiting;
import io.distric.replica.correction.TermCopy;
import io.distric.replica.folder.GroupFolders;
import io.distric.replica.group.RatisGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** An acknowledged entry stays on a majority of three members, whatever their disks do. */
@Tag("slow")
class MajorityTest implements Peers {

  private static final int MEMBERS = 3;
  private static final int SMALL = 64 << 10;

  @TempDir private Path dir;

  private final int[] ports = TestReplicas.freePorts(MEMBERS);
  private final Replicas[] replicas = new Replicas[MEMBERS];
  private final LedgerMachine[] machines = new LedgerMachine[MEMBERS];
  private final AtomicInteger refusedVotes = new AtomicInteger();
  private volatile Map<String, Integer> limits = Map.of();
  private volatile LogProgress applied = new LogProgress(0, -1, Map.of());

  /** Starts the leader m0, and two followers with a lower limit for entries. */
  @BeforeEach
  void startAll() throws IOException {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      start(i);
      members.add(new Member("m" + i, "127.0.0.1:" + ports[i]));
      Waiting.untilLeads(log(0));
      if (i > 0) {
        log(0).setMembers(members).join();
      }
    }
    TestReplicas.apply(replicas[0], "first");
    awaitEverywhere("first");
  }

  @AfterEach
  void closeAll() {
    Arrays.stream(replicas).parallel().filter(Objects::nonNull).forEach(Replicas::close);
    Arrays.fill(replicas, null);
  }

  @Test
  void shouldAcknowledgeAnEntryWhoseWritesFailOnlyAfterAFollowerHasStoredIt() {
    // given: the leader does not know that the entry is too large for the buffers of the followers
    String large = "x".repeat(3 * SMALL);

    // when
    CompletableFuture<Boolean> stored =
        TestReplicas.submit(replicas[0], large)
            .thenApply(entry -> ((LedgerMachine.Applied) entry).index())
            .thenApply(index -> hasOnDisk(1, index) || hasOnDisk(2, index));

    // then: on a busy machine, the leader can lose its majority before a follower is back
    assertTrue(stored.exceptionally(unknown -> true).join());
    Waiting.until("the followers report it", () -> all(i -> i == 0 || failedToWrite(i)));
    if (!stored.isCompletedExceptionally()) {
      awaitEverywhere("first", large);
    }
  }

  private boolean hasOnDisk(int member, long index) {
    RatisGroup group = log(member).group();
    return group != null && group.fault() == null && group.members().lastEntryOnDisk() >= index;
  }

  private boolean failedToWrite(int member) {
    return replicas[member].recentFault().contains("writing replicated log 'ledger' failed");
  }

  @Test
  void shouldRefuseAnEntryAboveTheLimitOfAnotherMember() {
    // given
    limits = Map.of("m2", SMALL, "stranger", 1);

    // when
    CompletableFuture<Object> large = TestReplicas.submit(replicas[0], "x".repeat(SMALL + 1));

    // then
    Throwable refusal = assertThrows(CompletionException.class, large::join).getCause();
    assertInstanceOf(ReplicaGroup.EntryTooLargeException.class, refusal);
    assertTrue(refusal.getMessage().contains("coordinator 'm2'"), refusal::getMessage);
    TestReplicas.apply(replicas[0], "x".repeat(SMALL));
  }

  @Test
  void shouldStoreOrCertainlyRefuseEachEntryDuringATransfer() {
    // given
    List<String> stored = new ArrayList<>(List.of("first"));

    // when: the transfer fails
    assertEquals(0, submitDuringTransfer("stranger", stored));

    // when: it succeeds
    assertTrue(submitDuringTransfer("m1", stored) > 0);

    // then
    assertEquals("m1", log(0).status().leader());
    awaitEverywhere(stored.toArray(String[]::new));
  }

  /** Keeps entries in flight at m0. Returns the number of those that it has refused. */
  private int submitDuringTransfer(String successor, List<String> stored) {
    Map<String, CompletableFuture<Object>> entries = new LinkedHashMap<>();
    CompletableFuture<Void> transfer = log(0).transferLeadership(successor);
    do {
      String text = successor + entries.size();
      entries.put(text, TestReplicas.submit(replicas[0], text));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1) * (1 + entries.size() / 20));
    } while (!transfer.isDone());
    int refused = 0;
    for (Map.Entry<String, CompletableFuture<Object>> entry : entries.entrySet()) {
      try {
        entry.getValue().join();
        stored.add(entry.getKey());
      } catch (CompletionException failed) {
        assertInstanceOf(ReplicaGroup.NotLeadingException.class, failed.getCause());
        refused++;
      }
    }
    return refused;
  }

  @Test
  void shouldRepairTheFilesThatAFullDiskHasEmptiedOnAllMembers() throws IOException {
    // given
    log(0).transferLeadership("m1").join();
    Waiting.until("all know the leader", () -> all(i -> log(i).status().leader().equals("m1")));
    long term = log(1).status().term();
    closeAll();
    for (int i = 0; i < MEMBERS; i++) {
      assertTrue(TermCopy.read(folder(i)).orElseThrow() >= term);
      Files.write(folder(i).resolve("current/raft-meta"), new byte[0]);
      Files.write(folder(i).resolve("current/raft-meta.conf"), new byte[0]);
    }

    // when
    for (int i = 0; i < MEMBERS; i++) {
      start(i);
    }

    // then
    awaitEverywhere("first");
    assertTrue(all(i -> log(i).status().term() > term && log(i).members().size() == MEMBERS));
  }

  @Test
  @Tag("all")
  void shouldOpenTheLogAgainIfItsTermCannotBeWritten() throws IOException {
    // given: Ratis cannot create its temporary file
    Path obstacle = Files.createDirectory(folder(1).resolve("current/raft-meta.tmp"));

    // when
    log(0).transferLeadership("m2").join();

    // then
    Waiting.until("the fault", () -> replicas[1].recentFault().contains("term was not stored"));
    Files.deleteIfExists(obstacle);
    Waiting.until("the member follows", () -> !log(1).status().leader().isEmpty());
  }

  @Test
  void shouldLogNoErrorForRequestsThatArriveWhileAMemberOpensItsLog() throws IOException {
    // given
    replicas[1].close();
    Logger ratis = (Logger) LoggerFactory.getLogger("org.apache.ratis");
    ListAppender<ILoggingEvent> errors = new ListAppender<>();
    errors.start();
    ratis.addAppender(errors);
    LocalMember local = member(1);
    try (ScriptedLeader leader = new ScriptedLeader(local, "127.0.0.1:" + ports[1])) {
      LedgerMachine slow = new LedgerMachine();
      slow.beforeReset(
          () -> assertThrows(CompletionException.class, leader.repeatFirstEntry(1)::join));

      // when
      start(1, slow);
    } finally {
      ratis.detachAppender(errors);
    }

    // then
    assertEquals(List.of(), errors.list);
    awaitEverywhere("first");
  }

  @Test
  void shouldElectNoMemberThatLacksEntriesWhichAnotherOneHasApplied() throws IOException {
    // given
    LogProgress own = log(1).progress().orElseThrow();
    closeAll();
    applied = new LogProgress(own.term(), own.index() + 1000, Map.of());

    // when
    start(1);
    start(2);

    // then
    Waiting.until("several elections fail", () -> refusedVotes.get() >= 3);
    assertTrue(log(1).status().leader().isEmpty() && log(2).status().leader().isEmpty());
    assertFalse(log(1).contradicts(applied));

    // when: the members are not told about the entries
    LogProgress lost = applied;
    applied = own;

    // then
    Waiting.until("they notice the loss", () -> log(1).contradicts(lost));
    assertFalse(log(1).contradicts(own));
    assertTrue(log(1).contradicts(new LogProgress(own.term() + 1, own.index(), Map.of())));
  }

  @Override
  public CompletableFuture<RelayedEntry.Answer> send(String leader, RelayedEntry entry) {
    return TestReplicas.NO_RELAY.send(leader, entry);
  }

  @Override
  public Map<String, Integer> entryLimits() {
    return limits;
  }

  @Override
  public boolean allowVote(String log, long term, long index) {
    if (applied.isAheadOf(term, index)) {
      refusedVotes.incrementAndGet();
      return false;
    }
    return true;
  }

  private void start(int i) throws IOException {
    start(i, new LedgerMachine());
  }

  private void start(int i, LedgerMachine machine) throws IOException {
    machines[i] = machine;
    replicas[i] =
        Replicas.open(
            TestReplicas.member(ports[i], i == 0 ? 1 << 20 : SMALL),
            member(i),
            List.of(new GroupSpec("ledger", machines[i])),
            TestReplicas.PROPOSAL_TIMEOUT,
            () -> "",
            this);
  }

  private LocalMember member(int i) {
    LocalMember.Start start = i == 0 ? LocalMember.Start.FOUNDER : LocalMember.Start.JOIN;
    return new LocalMember(dir.resolve("m" + i), "test", "m" + i, start, null);
  }

  private SupervisedGroup log(int i) {
    return replicas[i].group("ledger");
  }

  private Path folder(int i) throws IOException {
    return GroupFolders.stored(dir.resolve("m" + i)).get("ledger");
  }

  private void awaitEverywhere(String... texts) {
    Waiting.until(
        "all have the entries", () -> all(i -> machines[i].texts().equals(List.of(texts))));
  }

  private static boolean all(IntPredicate holds) {
    return IntStream.range(0, MEMBERS).allMatch(holds);
  }
}
