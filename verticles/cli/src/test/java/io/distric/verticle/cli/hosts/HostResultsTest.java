package io.distric.verticle.cli.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.json.Json;
import io.distric.client.model.Worker.HostRun;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HostResultsTest {

  @Test
  void shouldNameTheRightHostsIfEventsAreMissingOrRepeated() {
    // given
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    HostResults results =
        new HostResults(
            new Terminal(InputStream.nullInputStream(), out, out, false),
            new OutputOption(),
            new HostRun(Json.parseObject("{\"wave_size\":1,\"hosts\":[\"a\",\"b\",\"c\"]}")));
    String event =
        """
        {"task_definition_id": "waves[WAVE].hosts[0].run", "task_instance_id": "t",
         "result": {"exit_code": 0}}
        """;

    // when
    List.of("0", "0", "2")
        .forEach(wave -> results.showTask(Json.parseObject(event.replace("WAVE", wave))));

    // then
    assertEquals(List.of("a: exit 0", "c: exit 0"), printed.toString(UTF_8).lines().toList());
  }
}
