package io.distric.replica.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.replica.Member;
import io.distric.replica.MovingAddress;
import io.distric.replica.Waiting;
import io.distric.replica.supervision.Replicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("all")
@Tag("slow")
final class AddresseeTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({"test, n2", "other, n1"})
  void shouldLeaveAnotherMemberAtTheAddress(String cluster, String node) throws IOException {
    // given
    try (TwoMembers members = new TwoMembers(dir);
        Replicas stranger =
            TwoMembers.open(
                TwoMembers.joiner(dir.resolve("stranger"), cluster, node), members.ports[2])) {
      long empty = stranger.group("ledger").lastEntry();

      // when
      var _ = members.submitWhileMisled();

      // then
      assertEquals(empty, stranger.group("ledger").lastEntry());
      members.name.pointTo(members.ports[1]);
      members.awaitNextEntry();
    }
  }

  @Test
  void shouldAddAMemberWhoseNameHasLedToAnotherOne() throws IOException {
    // given
    try (TwoMembers members = new TwoMembers(dir);
        MovingAddress name = new MovingAddress(members.ports[1]);
        Replicas third =
            TwoMembers.open(TwoMembers.joiner(dir.resolve("n2"), "test", "n2"), members.ports[2])) {
      List<Member> all = new ArrayList<>(members.first.group("ledger").members());
      all.add(new Member("n2", name.address()));
      var _ = members.first.group("ledger").setMembers(all);
      Waiting.until("both connections lead to n1", () -> name.connections() >= 2);

      // when
      name.pointTo(members.ports[2]);

      // then
      members.pingUntil("n2 votes", third.group("ledger")::votes);
    }
  }
}
