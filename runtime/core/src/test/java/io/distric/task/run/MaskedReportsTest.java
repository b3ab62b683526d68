package io.distric.task.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.secret.Mask;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaskedReportsTest {

  @ParameterizedTest
  @CsvSource({
    "73910482650, \"***\"",
    "73910482650.0, \"***\"",
    "-73910482650, \"***\"",
    "7.391048265E10, \"***\"",
    "73910482651.0, 73910482651.0",
    "1e999999999, 1e999999999",
    "1e99999999999, 1e99999999999"
  })
  void shouldHideASecretThatIsRepeatedAsANumber(String number, String expected) {
    // given
    byte[] result = ("[" + number + "]").getBytes(UTF_8);
    Command report = new Command.CompleteTask(new UUID(1, 1), 1, result);

    // when
    var masked =
        (Command.CompleteTask) MaskedReports.of(report, Mask.NONE.with("73910482650"), List.of());

    // then
    assertEquals("[" + expected + "]", new String(masked.result(), UTF_8));
  }
}
