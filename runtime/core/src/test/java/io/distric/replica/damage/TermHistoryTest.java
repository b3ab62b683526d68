package io.distric.replica.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.damage.TermHistory.Term;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.common.io.ByteArrayDataOutput;
import org.apache.ratis.thirdparty.com.google.common.io.ByteStreams;
import org.junit.jupiter.api.Test;

final class TermHistoryTest {
  private static final TermHistory LOG =
      new TermHistory(List.of(new Term(2, 10, 22), new Term(5, 20, 55), new Term(6, 30, 0)), 30);

  @Test
  void shouldKnowOnlyTheTermsOfItsOwnEntries() {
    assertEquals(List.of(-1L, 2L, 2L, 5L, 6L, -1L), terms(LOG, 9, 10, 19, 20, 30, 31));
    assertEquals(List.of(6L, 8L), terms(LOG.leading(8), 30, 1000));
    assertEquals(List.of(5L, -1L), terms(LOG.upTo(TermIndex.valueOf(5, 25)), 25, 26));
  }

  @Test
  void shouldKeepEarlierTermsAcrossUnknownEntries() {
    assertEquals(List.of(6L, -1L, 9L), terms(LOG.skipTo(TermIndex.valueOf(9, 50)), 30, 49, 50));
    assertEquals(List.of(6L, 6L), terms(LOG.skipTo(TermIndex.valueOf(6, 50)), 31, 50));
  }

  @Test
  void shouldTellTwoLeadersOfOneTermApartByTheirFirstCommand() {
    TermHistory other = new TermHistory(List.of(new Term(5, 20, 66), new Term(6, 30, 0)), 30);

    assertTrue(LOG.hasOtherCommandsThan(other.skipTo(TermIndex.valueOf(9, 50))));
    assertFalse(LOG.hasOtherCommandsThan(LOG.leading(8)));
    assertFalse(LOG.hasOtherCommandsThan(TermHistory.EMPTY.skipTo(TermIndex.valueOf(5, 25))));
  }

  @Test
  void shouldSettleWithTheFirstCommandOfATerm() {
    assertTrue(LOG.upTo(TermIndex.valueOf(5, 25)).leading(5).isSettledIn(5));
    assertFalse(LOG.upTo(TermIndex.valueOf(5, 25)).leading(5).isSettledIn(6));
    assertFalse(LOG.leading(6).isSettledIn(6));
    assertFalse(TermHistory.EMPTY.isSettledIn(6));
  }

  @Test
  void shouldStoreItsNewestTerms() throws IOException {
    // given
    var history =
        new TermHistory(LongStream.range(0, 500).mapToObj(n -> new Term(n, n, 2)).toList(), 499);
    ByteArrayDataOutput bytes = ByteStreams.newDataOutput();

    // when
    history.write(bytes);

    // then
    assertEquals(history, TermHistory.read(ByteStreams.newDataInput(bytes.toByteArray())));
    assertEquals(List.of(-1L, 400L), terms(history, 399, 400));
    assertEquals(TermHistory.EMPTY, TermHistory.read(ByteStreams.newDataInput(new byte[2])));
  }

  private static List<Long> terms(TermHistory history, long... indexes) {
    return LongStream.of(indexes).mapToObj(history::termAt).toList();
  }
}
