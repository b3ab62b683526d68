package io.distric.verticle.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.replica.LogMachine;
import io.distric.replica.StateCopy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NamespaceCopyTest {

  private record State(String text, List<String> released) implements LogMachine.Snapshot {

    @Override
    public void writeTo(OutputStream out) throws IOException {
      out.write(text.getBytes(UTF_8));
    }

    @Override
    public void release() {
      released.add(text);
    }
  }

  @Test
  void shouldReleaseAllStatesBeforeTheStoreGetsOne(@TempDir Path dir) throws IOException {
    // given
    List<String> released = new ArrayList<>();
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    try (NamespaceCopy copy = new NamespaceCopy()) {
      copy.states.put("a", new StateCopy(1, 1, new State("one", released)));
      copy.states.put("b", new StateCopy(1, 1, new State("two", released)));

      // when
      copy.store(dir);

      // then
      assertEquals(List.of("one", "two"), released);
      try (Stream<Path> files = Files.list(dir)) {
        assertEquals(List.of(), files.toList());
      }
      copy.writeTo((_, _, content) -> content.writeTo(written), Instant.EPOCH);
    }
    assertEquals("onetwo", written.toString(UTF_8));
  }
}
