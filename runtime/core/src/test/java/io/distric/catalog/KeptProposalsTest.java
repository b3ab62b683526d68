package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.access.Approvals;
import io.distric.access.Proposal;
import io.distric.access.Proposal.Decision;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.ProposedEdits;
import io.distric.catalog.log.Author;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The content of closed proposals. */
final class KeptProposalsTest {

  private static final Author ANNA = new Author("anna", "");
  private static final Author BOB = new Author("bob", "");

  private final CatalogHarness harness = new CatalogHarness(new FakeLanguage(), Map.of());

  @BeforeEach
  void requireApproval() throws InterruptedException {
    harness.service.access().review(BOB, new ReviewStep.Require());
  }

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldKeepEachTextThatWasNotApprovedAlsoInASnapshot() throws Exception {
    // given
    for (String id : List.of("a", "b", "c", "d")) {
      apply(bundle("rule " + id + " 1"), ANNA);
    }

    // when
    decide(1, Status.REJECTED, BOB);
    decide(2, Status.WITHDRAWN, ANNA);
    apply(new CatalogChange.Approve(3, ""), BOB);
    harness.now.addAndGet(Duration.ofDays(14).toMillis());
    apply(bundle("rule a 1"), ANNA);

    // then
    assertEquals(
        List.of(
            "rejected rule a 1",
            "withdrawn rule b 1",
            "approved",
            "expired rule d 1",
            "open rule a 1"),
        restored().stream().map(KeptProposalsTest::describe).toList());
    assertInstanceOf(CatalogOutcome.Refused.class, apply(new CatalogChange.Approve(1, ""), BOB));
  }

  @Test
  void shouldDropTheTextOfAWatchedFolder() throws Exception {
    // given
    apply(CatalogHarness.folder("rule a 1"), ANNA);
    apply(bundle("rule b 1"), BOB);

    // when
    decide(1, Status.REJECTED, BOB);

    // then
    assertEquals("rejected", describe(restored().getFirst()));
    assertEquals(List.of(false, true), restored().stream().map(Proposal::kept).toList());
  }

  @Test
  void shouldDropTheTextThatWasClosedFirstWhenTheTextsAreTooLarge() {
    // given
    Approvals approvals = new Approvals(true, 4, List.of(large(1), large(2), large(3), large(4)));

    // when
    for (int id = 3; id >= 1; id--) {
      approvals = approvals.decided(id, new Decision(Status.REJECTED, "bob", 10L - id, ""));
    }

    // then
    assertEquals(
        List.of(true, true, false, true),
        approvals.proposals().stream().map(it -> it.content().length > 0).toList());
  }

  private static Proposal large(long id) {
    byte[] content = new byte[Approvals.CONTENT_BYTES_MAX];
    Decision open = new Decision(Status.OPEN, "", 0, "");
    return new Proposal(id, Proposal.Kind.EDIT, "anna", "", 0, 99, 0, "", content, open, true);
  }

  private static String describe(Proposal proposal) {
    String status = proposal.decision().status().word();
    return proposal.content().length == 0
        ? status
        : status + " " + ProposedEdits.decode(proposal.content()).items().getFirst().content();
  }

  private List<Proposal> restored() throws Exception {
    return CatalogHarness.restored(harness.machine).access().approvals().proposals();
  }

  private void decide(long id, Status status, Author author) throws InterruptedException {
    harness.service.access().review(author, new ReviewStep.Decide(id, status, ""));
  }

  private CatalogOutcome apply(CatalogChange change, Author author) {
    return harness.service.apply(change, author, false).join();
  }
}
