package io.distric.counts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccidentRiseTest {
  private static final long HOUR = 3_600_000;
  private static final long NOW = 480_000 * HOUR + HOUR / 3;

  @TempDir Path dir;
  private long index;

  @ParameterizedTest
  @CsvSource({
    "step:ship, 0, 3, 0, true",
    "step:ship, 0, 2, 0, false",
    "step:ship, 0, 5, 95, false",
    "step:ship, 0, 6, 94, true",
    "timeout:paid, 20, 40, 60, false",
    "timeout:paid, 20, 46, 54, true",
    "timeout:paid, 100, 51, 49, true",
    "fail:declined, 0, 100, 0, false"
  })
  void shouldCompareTheLastHourWithTheDayBefore(
      String reason, int usualPercent, int ends, int completed, boolean rises) throws IOException {
    // given
    Counts counts = new Counts(dir.resolve("counts"));
    end(counts, usualPercent, Status.COMPENSATED, reason, NOW - 5 * HOUR);
    end(counts, 100 - usualPercent, Status.COMPLETED, null, NOW - 5 * HOUR);
    end(counts, ends, Status.COMPENSATED, reason, NOW);
    end(counts, completed, Status.COMPLETED, null, NOW);

    // when
    List<AccidentRise> found = AccidentRise.find(counts, NOW);

    // then
    AccidentRise rise = new AccidentRise("order", reason, ends, 0, ends + completed);
    assertEquals(rises ? List.of(rise) : List.of(), found);
  }

  @Test
  void shouldReportARiseAfterARestartAndForOneHour() throws IOException {
    // given
    Counts stopped = new Counts(dir.resolve("counts"));
    end(stopped, 2, Status.COMPENSATED, "deadline", NOW);
    end(stopped, 1, Status.FAILED, "deadline", NOW);
    stopped.save();

    // when
    Counts counts = new Counts(dir.resolve("counts"));

    // then
    assertEquals(
        List.of(new AccidentRise("order", "deadline", 3, 1, 3)),
        AccidentRise.find(counts, NOW + HOUR / 2));
    assertEquals(List.of(), AccidentRise.find(counts, NOW + HOUR + 60_000));
  }

  private void end(Counts counts, int number, Status status, @Nullable String reason, long time) {
    InstanceRecord instance =
        new InstanceRecord(
            new UUID(1, 1),
            "order",
            1,
            status,
            "m",
            "rule",
            new byte[0],
            null,
            null,
            time,
            time,
            List.of(),
            TaggedFields.NONE.with(TaggedFields.Field.END_REASON, reason));
    counts.ended(0, ++index, Collections.nCopies(number, instance));
  }
}
