package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterStatus.Link;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailedTransferTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Link TO_N2 = new Link("n1", "n2", Link.Protocol.RAFT, "n2:7600");
  private static final Link TO_N3 = new Link("n1", "n3", Link.Protocol.RAFT, "n3:7600");

  @Test
  void shouldDelayTheNextTransferForFiveSeconds() {
    FailedTransfer failed = new FailedTransfer(-SECOND, Links.NONE);

    assertTrue(failed.delaysNext(Links.NONE, 4 * SECOND - 1));
    assertFalse(failed.delaysNext(Links.NONE, 4 * SECOND));
  }

  @Test
  void shouldEndThePauseIfAnotherLinkBreaks() {
    assertFalse(new FailedTransfer(0, Links.NONE).delaysNext(links(TO_N2), 0));
    assertFalse(new FailedTransfer(0, links(TO_N2)).delaysNext(links(TO_N2, TO_N3), 0));
  }

  @Test
  void shouldKeepThePauseIfKnownLinksStayBrokenOrHeal() {
    FailedTransfer failed = new FailedTransfer(0, links(TO_N2, TO_N3));

    assertTrue(failed.delaysNext(links(TO_N2, TO_N3), SECOND));
    assertTrue(failed.delaysNext(links(TO_N3), SECOND));
    assertTrue(failed.delaysNext(Links.NONE, SECOND));
  }

  private static Links links(Link... broken) {
    return new Links(List.of(broken));
  }
}
