package io.distric.verticle.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.LineageFiles;
import io.distric.grpc.v1.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LineageTest {

  private static final String ADDRESS = "west:9090";

  @TempDir private Path dir;

  @Test
  void shouldStopWhenACalledMemberAnswersAsALaterSuccessor() throws IOException {
    // given
    Lineage lineage = memberOf("first");

    // when
    lineage.answered(ADDRESS, status("n2", "third", "second", "first"));
    lineage.store();

    // then
    String message = assertThrows(IOException.class, lineage::requireNoSuccessor).getMessage();
    assertTrue(message.contains("'n2' at west:9090 answers as its successor third"), message);
    assertEquals(lineage.refusal(), lineage.refusal("any namespace"));
  }

  @Test
  void shouldNotStopForACallerAFormerMemberOrARestoredCluster() throws IOException {
    // given
    Lineage lineage = memberOf("first");

    // when
    lineage.heard(status("n2", "drill", "first"));
    lineage.answered(ADDRESS, status("removed", "drill", "first"));
    lineage.answered(ADDRESS, status("n2", "restored"));

    // then
    assertEquals("", lineage.refusal());
  }

  @Test
  void shouldJoinTheListedSuccessorAndRememberItsPredecessors() throws IOException {
    // given
    Lineage empty = new Lineage(dir);
    empty.answered("east:9090", status("n1", "first"));
    empty.answered(ADDRESS, status("n2", "second", "first"));
    assertTrue(empty.isOther("first") && empty.isOther("drill"));
    assertFalse(empty.isOther("second"));

    // when
    empty.belongTo("second");
    empty.store();

    // then
    assertEquals(List.of("first"), memberOf("second").predecessors());
    assertEquals(List.of(), memberOf("unrelated").predecessors());
  }

  @Test
  void shouldStopOnlyTheNamespacesThatItsOwnClusterHasReplaced() throws IOException {
    // given
    Lineage lineage = memberOf("first");
    Lineage peer = memberOf("first");
    peer.reportNamespaces(() -> Set.of("old"));
    lineage.heard(peer.addTo(status("n2", "first")));
    lineage.answered(ADDRESS, peer.addTo(status("n2", "restored")));
    assertEquals("", lineage.refusal("old"));

    // when
    lineage.answered(ADDRESS, peer.addTo(status("n2", "first")));

    // then
    assertTrue(lineage.refusal("old").contains("has replaced this copy"));
    assertEquals("", lineage.refusal("other"));
  }

  @Test
  void shouldKeepAStopUntilItIsLifted() throws IOException {
    // given
    LineageFiles files = new LineageFiles(dir);
    files.stop("replaced");
    assertThrows(IOException.class, files::requireNoStop);

    // when
    assertTrue(files.resume());

    // then
    files.requireNoStop();
    assertFalse(files.resume());
  }

  private Lineage memberOf(String cluster) throws IOException {
    Lineage lineage = new Lineage(dir);
    lineage.belongTo(cluster);
    lineage.useMembers(List.of("n0", "n1", "n2"));
    return lineage;
  }

  private static Status status(String node, String cluster, String... replaces) {
    return Status.newBuilder()
        .setNode(node)
        .setCluster(cluster)
        .setProposedCluster(cluster)
        .addAllReplaces(List.of(replaces))
        .build();
  }
}
