package io.distric.verticle.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.codec.WireWriter;
import io.distric.command.FieldChanges;
import io.distric.facts.FactsCodec;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsLimits;
import io.distric.facts.FactsMachine;
import io.distric.facts.KeptMessage;
import io.distric.facts.UsedRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class KeptReaderTest {

  private static final long NOW = 1_800_000_000_000L;
  private static final long AGE = 1000;

  private final FactsMachine machine = new FactsMachine();
  private final List<String> gaps = new ArrayList<>();
  private long index;

  @Test
  void shouldSkipNothingWhenMessagesOfLevel9ExpireBetweenTwoPages() {
    // given
    maintain(NOW);
    LongStream.rangeClosed(1, 9).forEach(this::keep);
    KeptReader first = reader(List.of(0L, 0L));
    List<KeptMessage> read = new ArrayList<>(first.take(first.newest()));
    maintain(NOW + AGE + 2);

    // when
    for (KeptReader rest = reader(first.place()); rest.hasMore(); ) {
      read.addAll(rest.take(rest.newest()));
    }

    // then
    assertEquals(
        LongStream.rangeClosed(1, 9).boxed().toList(),
        read.stream().map(KeptMessage::sequence).toList());
    assertEquals(List.of(), gaps);
  }

  private KeptReader reader(List<Long> place) {
    return new KeptReader(
        machine::kept,
        new PeriodReader.Period(0, NOW + AGE),
        place.getFirst(),
        place.getLast(),
        gaps::add);
  }

  private void maintain(long now) {
    FactsLimits limits = new FactsLimits(0, 0, 8 << 20, 0, AGE, AGE, 0);
    apply(new FactsCommand.Maintain(now, new byte[] {1}, limits, 1, List.of(), 9, now));
  }

  private void keep(long n) {
    WireWriter out = new WireWriter(1024);
    new KeptMessage(
            n,
            "m" + n,
            "shop",
            null,
            NOW + n,
            NOW + n,
            1,
            List.of(),
            new byte[100_000],
            new FieldChanges(List.of(), List.of()),
            UsedRows.NONE,
            null,
            UsedRows.NONE,
            List.of())
        .write(out);
    apply(new FactsCommand.Keep(n, NOW + n, out.toByteArray()));
  }

  private void apply(FactsCommand command) {
    var _ = machine.apply(++index, ByteBuffer.wrap(FactsCodec.encode(List.of(command))));
  }
}
