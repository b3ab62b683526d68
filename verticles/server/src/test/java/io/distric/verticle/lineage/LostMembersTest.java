package io.distric.verticle.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.LineageFiles;
import io.distric.grpc.v1.LogMembers;
import io.distric.grpc.v1.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LostMembersTest {

  private static final String ADDRESS = "east:9090";
  private static final List<String> ALL = List.of("n1", "n2", "n3");
  private static final List<String> REST = List.of("n1", "n2");

  @TempDir private Path dir;

  @Test
  void shouldStopALostMemberThroughALeaderThatHasCopiedTheDecision() throws IOException {
    // given
    start("n1", true, REST).lostMembers().remember(List.of("n3"));
    Lineage second = start("n2", true, REST);
    second.answered(ADDRESS, status(start("n1", true, REST), "n1", List.of()));
    second.store();
    Lineage lost = start("n3", true, ALL);

    // when
    lost.answered(ADDRESS, status(start("n2", true, REST), "n2", REST));
    lost.store();

    // then
    assertThrows(IOException.class, lost::requireNoSuccessor);
    LineageFiles files = new LineageFiles(dir.resolve("n3"));
    String message = assertThrows(IOException.class, files::requireNoStop).getMessage();
    assertTrue(message.contains("as lost: 'n2' at east:9090"), message);
    assertTrue(message.contains("move this folder away"), message);
  }

  @Test
  void shouldNotStopForAFollowerACallerOrAnOrdinaryRemoval() throws IOException {
    // given
    Lineage first = start("n1", true, REST);
    first.lostMembers().remember(List.of("n3"));
    Lineage third = start("n3", true, ALL);

    // when
    third.answered(ADDRESS, status(first, "n1", List.of()));
    third.answered(ADDRESS, status(first, "n1", ALL));
    third.heard(status(first, "n1", REST));
    third.answered(ADDRESS, status(start("n2", true, REST), "n2", REST));

    // then
    assertEquals("", third.refusal());
  }

  @Test
  void shouldStopAMemberThatHasJoinedAgainOnlyIfItIsNamedAgain() throws IOException {
    // given
    Lineage first = start("n1", true, REST);
    first.lostMembers().remember(List.of("n3"));
    Status late = status(first, "n1", REST);
    Lineage joined = start("n3", false, ALL);

    // when
    joined.answered(ADDRESS, late);
    first.useMembers(ALL);
    first.store();
    joined.answered(ADDRESS, status(first, "n1", ALL));

    // then
    assertEquals("", joined.refusal());
    assertEquals(List.of(), new LineageFiles(dir.resolve("n1")).lostMembers());
    first.lostMembers().remember(List.of("n3"));
    joined.answered(ADDRESS, status(first, "n1", REST));
    assertTrue(joined.refusal().contains("as lost"), joined::refusal);
  }

  private Lineage start(String node, boolean isMember, List<String> members) throws IOException {
    Path data = dir.resolve(node);
    Files.createDirectories(data.resolve("raft"));
    Files.writeString(data.resolve("raft/groups"), "");
    Lineage lineage = new Lineage(data);
    lineage.belongTo("cluster");
    lineage.lostMembers().startAs(node, isMember);
    lineage.useMembers(members);
    return lineage;
  }

  /** The status of a follower has no members. */
  private static Status status(Lineage sender, String node, List<String> members) {
    Status.Builder status = Status.newBuilder().setNode(node).setCluster("cluster");
    if (!members.isEmpty()) {
      status.addLeads(LogMembers.newBuilder().setGroup("catalog").addAllNodes(members));
    }
    return sender.addTo(status.build());
  }
}
