package io.distric.replica.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.Peers;
import io.distric.replica.RelayedEntry;
import io.distric.replica.TestReplicas;
import io.distric.replica.Waiting;
import io.distric.replica.correction.TermFile;
import io.distric.replica.folder.GroupFolders;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets of logs that run in the server of another set. */
@Tag("slow")
class GuestLogsTest {

  @TempDir Path dir;

  private final int[] ports = TestReplicas.freePorts(3);
  private final List<Logs> opened = new ArrayList<>();

  /** The sets whose {@link Peers} were asked about a vote. */
  private final Set<String> askedForVotes = ConcurrentHashMap.newKeySet();

  private record Logs(
      int node, Replicas replicas, LedgerMachine machine, AtomicReference<String> folderFault) {

    SupervisedGroup log() {
      return replicas.group("ledger");
    }

    void write(String text) {
      Waiting.untilLeads(log());
      TestReplicas.apply(replicas, text);
    }

    void await(String... texts) {
      Waiting.until("entries " + List.of(texts), () -> machine.texts().equals(List.of(texts)));
    }
  }

  @AfterEach
  void close() {
    opened.reversed().forEach(logs -> logs.replicas().close());
  }

  @Test
  void shouldKeepTheEntriesOfEachSetInItsOwnFolder() throws Exception {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");
    Logs pay2 = guest(host, "pay2");

    // when
    host.write("h");
    pay.write("a");
    pay2.write("b");
    host.replicas().add(new GroupSpec("facts", new LedgerMachine()), List.of(member(0)));
    pay.replicas().add(new GroupSpec("facts", new LedgerMachine()), List.of(member(0)));

    // then
    host.await("h");
    pay.await("a");
    pay2.await("b");
    assertEquals(host.replicas().address(), pay.replicas().address());
    assertEquals(pay.log().status().applied(), pay.replicas().copy("ledger").index());
    for (String set : List.of("host", "pay")) {
      var stored = GroupFolders.stored(dir.resolve(set + 0));
      assertEquals(Set.of("facts", "ledger"), stored.keySet());
      for (Path folder : stored.values()) {
        assertTrue(TermFile.exists(folder), folder::toString);
      }
    }
  }

  @Test
  void shouldOpenAClosedGuestAgainWhileTheHostRuns() throws IOException {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");
    host.write("h");
    pay.write("a");
    long term = host.log().status().term();

    // when
    Thread.currentThread().interrupt();
    close(pay);
    assertTrue(Thread.interrupted());
    Logs again = guest(host, "pay");

    // then
    again.write("b");
    again.await("a", "b");
    assertEquals(term, host.log().status().term());
  }

  @Test
  void shouldOpenAGuestAgainThatWasInterruptedWhileItClosed() throws IOException {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");
    pay.write("a");

    // when
    Thread closing = Thread.ofPlatform().start(() -> close(pay));
    while (closing.isAlive()) {
      closing.interrupt();
      Thread.onSpinWait();
    }
    Logs again = guest(host, "pay");

    // then
    again.write("b");
    again.await("a", "b");
  }

  @Test
  void shouldRefuseLogsThatAreOpen() throws IOException {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");

    // when
    IOException refused = assertThrows(IOException.class, () -> guest(host, "pay"));

    // then
    assertTrue(refused.getMessage().contains("is still open"), refused::getMessage);
    pay.write("a");
  }

  @Test
  void shouldStopOnlyTheGuestThatCannotApplyAnEntry() throws IOException {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");
    Logs other = guest(host, "other");
    pay.write("a");

    // when
    var _ = TestReplicas.submit(pay.replicas(), LedgerMachine.POISON);

    // then
    Waiting.until("the guest gives up", () -> pay.replicas().gaveUp().isPresent());
    host.write("h");
    other.write("o");
    assertEquals("", host.replicas().recentFault() + other.replicas().recentFault());
  }

  @Test
  void shouldOpenAGuestAgainAfterItsLogFailedToOpen() throws IOException {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");
    pay.write("a");
    pay.machine().failReset(true);
    pay.folderFault().set("planted");
    Waiting.until("the guest stops", () -> !pay.log().status().running());
    pay.folderFault().set("");
    Waiting.until("it fails to open", () -> pay.log().status().toString().contains("did not open"));

    // when
    pay.machine().failReset(false);

    // then
    pay.write("b");
    pay.await("a", "b");
    assertEquals("", host.replicas().recentFault());
  }

  @Test
  void shouldFollowTheHostAfterItsFault() throws IOException {
    // given
    Logs host = host(0);
    Logs pay = guest(host, "pay");
    pay.write("a");
    host.folderFault().set("planted");
    Waiting.until("the guest waits", () -> pay.log().status().toString().contains("planted"));
    assertThrows(IOException.class, () -> guest(host, "late"));

    // when
    host.folderFault().set("");

    // then
    pay.write("b");
    pay.await("a", "b");
    host.write("h");
  }

  @Test
  void shouldReadAnEntryThatIsLongerThanTheLimitOfTheHost() throws IOException {
    // given
    Logs host = host(0);
    String text = "x".repeat(3 << 20);
    Logs large = open(0, host, "pay", 4 << 20);
    large.write(text);
    close(large);
    close(host);

    // when
    Logs again = guest(host(0), "pay");

    // then
    Waiting.until("the entry is applied", () -> again.machine().texts().contains(text));
  }

  @Test
  void shouldReplicateToAMemberWhoseGuestWasClosed() throws IOException {
    // given
    List<Logs> hosts = joined(List.of(host(0), host(1), host(2)));
    List<Logs> guests = guests(hosts);
    guests.getFirst().write("a");
    long term = hosts.getFirst().log().status().term();

    // when
    close(guests.get(2));
    guests.getFirst().write("b");
    hosts.getFirst().write("h");
    hosts.get(2).await("h");
    Logs again = guest(hosts.get(2), "pay");

    // then
    again.await("a", "b");
    assertEquals(term, hosts.get(2).log().status().term());
  }

  @Test
  void shouldAskTheGuestsOwnPeersWhenItElectsALeader() throws IOException {
    // given
    List<Logs> hosts = joined(List.of(host(0), host(1), host(2)));
    List<Logs> guests = guests(hosts);
    askedForVotes.clear();

    // when
    close(guests.getFirst());

    // then
    Waiting.until(
        "another member leads",
        () -> guests.get(1).log().status().leads() || guests.get(2).log().status().leads());
    assertEquals(Set.of("pay"), askedForVotes);
    assertTrue(hosts.getFirst().log().status().leads());
  }

  @Test
  void shouldRemoveAMemberFromAGuestOnlyAndAddItAgain() throws IOException {
    // given
    List<Logs> hosts = joined(List.of(host(0), host(1), host(2)));
    List<Logs> guests = guests(hosts);
    Logs leader = guests.getFirst();
    leader.write("a");

    // when
    leader.log().setMembers(List.of(member(0), member(1))).join();

    // then
    Waiting.until("the member knows that it was removed", guests.get(2).replicas()::removed);
    hosts.getFirst().write("h");
    hosts.get(2).await("h");
    assertFalse(hosts.get(2).replicas().removed());
    close(guests.get(2));
    DurableFile.deleteAll(dir.resolve("pay2"));
    Logs again = guest(hosts.get(2), "pay");
    leader.log().setMembers(List.of(member(0), member(1), member(2))).join();
    again.await("a");
  }

  private List<Logs> guests(List<Logs> hosts) throws IOException {
    List<Logs> guests = new ArrayList<>();
    for (Logs host : hosts) {
      guests.add(guest(host, "pay"));
    }
    return joined(guests);
  }

  /** The first member adds the others, one after the other. */
  private List<Logs> joined(List<Logs> sets) {
    SupervisedGroup first = sets.getFirst().log();
    Waiting.untilLeads(first);
    first.setMembers(List.of(member(0), member(1))).join();
    first.setMembers(List.of(member(0), member(1), member(2))).join();
    return sets;
  }

  private Member member(int node) {
    return new Member("n" + node, "127.0.0.1:" + ports[node]);
  }

  private Logs host(int node) throws IOException {
    return open(node, null, "host", 1 << 20);
  }

  private Logs guest(Logs host, String set) throws IOException {
    return open(host.node(), host, set, 1 << 20);
  }

  private Logs open(int node, Logs host, String set, int entryBytesMax) throws IOException {
    var config = TestReplicas.member(ports[node], entryBytesMax);
    var start = node == 0 ? LocalMember.Start.FOUNDER : LocalMember.Start.JOIN;
    var local = new LocalMember(dir.resolve(set + node), set, "n" + node, start, null);
    var machine = new LedgerMachine();
    var groups = List.of(new GroupSpec("ledger", machine));
    var fault = new AtomicReference<>("");
    var timeout = TestReplicas.PROPOSAL_TIMEOUT;
    Replicas replicas =
        host == null
            ? Replicas.open(config, local, groups, timeout, fault::get, peers(set))
            : Replicas.openBeside(
                host.replicas(), config, local, groups, timeout, fault::get, peers(set));
    opened.add(new Logs(node, replicas, machine, fault));
    return opened.getLast();
  }

  private Peers peers(String set) {
    return new Peers() {
      @Override
      public CompletableFuture<RelayedEntry.Answer> send(String leader, RelayedEntry entry) {
        return TestReplicas.NO_RELAY.send(leader, entry);
      }

      @Override
      public boolean allowVote(String log, long term, long index) {
        askedForVotes.add(set);
        return true;
      }
    };
  }

  private void close(Logs logs) {
    opened.remove(logs);
    logs.replicas().close();
  }
}
