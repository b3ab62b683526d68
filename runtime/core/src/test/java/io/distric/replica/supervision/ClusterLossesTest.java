package io.distric.replica.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.LogLoss;
import io.distric.replica.supervision.ClusterLosses.NotAcceptedException;
import io.distric.replica.supervision.ClusterLosses.Removal;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ClusterLossesTest {

  private static final Set<String> LOST = Set.of("n3");

  @Test
  void shouldRemoveASilentMemberFromTheLogsWithAMajority() throws IOException {
    // given
    List<LogLoss> logs =
        List.of(
            log("catalog", false, List.of("n1", "n2"), "n3"),
            log("pair/catalog", false, List.of("n1"), "n3"),
            log("other/catalog", false, List.of("n1", "n2")));

    // when
    Removal removal = ClusterLosses.planRemoval(LOST, logs);

    // then
    assertEquals(new Removal(LOST, Set.of("catalog")), removal);
  }

  @Test
  void shouldNotRemoveAMemberThatAnswers() throws IOException {
    // given
    List<LogLoss> logs =
        List.of(
            log("catalog", true, List.of("n1", "n2", "n3")),
            log("pay/catalog", false, List.of("n1", "n2"), "n3"));

    // when
    Removal removal = ClusterLosses.planRemoval(LOST, logs);

    // then
    assertEquals(new Removal(Set.of(), Set.of()), removal);
  }

  @Test
  void shouldRefuseIfAStuckLogWaitsForAMemberThatAnswersForOthers() {
    // when
    String why =
        refusal(
            log("catalog", false, List.of("n1", "n2", "n3")),
            log("pay/catalog", true, List.of("n1", "n2"), "n3"));

    // then
    assertTrue(why.contains("'n3' is named as lost, but runs without"), why);
    assertTrue(why.contains("'pay/catalog'"), why);
  }

  @Test
  void shouldRefuseIfTheClusterHasNoMajorityToRemoveAMember() {
    // when
    String why = refusal(log("catalog", false, List.of("n1"), "n2", "n3"));

    // then
    assertTrue(why.contains("no majority without the coordinators [n2, n3]"), why);
  }

  private static String refusal(LogLoss... logs) {
    return assertThrows(
            NotAcceptedException.class, () -> ClusterLosses.planRemoval(LOST, List.of(logs)))
        .getMessage();
  }

  private static LogLoss log(String name, boolean stuck, List<String> present, String... absent) {
    List<LogLoss.Copy> copies = present.stream().map(it -> new LogLoss.Copy(it, 5, stuck)).toList();
    return new LogLoss(name, copies, List.of(absent), 5, !stuck);
  }
}
