package io.distric.verticle.ingest.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.qa.random.Seed;
import io.distric.verticle.http.MemoryBudget;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class FrameReaderTest {

  private static final int BODY_BYTES_MAX = 2000;
  private static final int MEMORY_BYTES_MAX = 100_000;
  private static final int ROUNDS = 20_000;

  /** Minimum time of the test with damaged frames. */
  private static final long NANOS =
      TimeUnit.SECONDS.toNanos(Long.getLong("distric.fuzz.seconds", 0));

  private final MemoryBudget memory = new MemoryBudget(MEMORY_BYTES_MAX);

  /** Records what a reader reports, as text. */
  private static final class Log implements FrameReader.Receiver {
    private final List<String> lines = new ArrayList<>();
    private int broken;

    @Override
    public void received(Frame frame) {
      lines.add(text(frame.id(), frame.kind(), frame.headers(), text(frame.body())));
    }

    @Override
    public void refused(int id, Problem problem) {
      lines.add(id + " " + problem.status());
    }

    @Override
    public void overloaded(int id) {
      lines.add(id + " 429");
    }

    @Override
    public void broken(Problem problem) {
      broken++;
    }
  }

  @Test
  void shouldReadFramesThatArriveInAnyParts() {
    Random random = new Random(17);
    for (int round = 0; round < 200; round++) {
      // given
      Buffer bytes = Buffer.buffer();
      List<String> expected = new ArrayList<>();
      for (int id = 1; id <= 20; id++) {
        String headers = "h".repeat(random.nextInt(3) * random.nextInt(2500));
        String body = "b".repeat(random.nextInt(3) * random.nextInt(1200));
        append(bytes, id, headers, body);
        boolean tooLong = body.length() > BODY_BYTES_MAX;
        expected.add(
            headers.length() > FrameReader.HEADERS_BYTES_MAX
                ? id + " 431"
                : tooLong ? id + " 413" : text(id, Frame.MESSAGES, headers, body));
      }

      // when
      Log log = new Log();
      read(log, bytes, random);

      // then
      assertEquals(expected, log.lines);
      assertEquals(0, memory.held());
    }
  }

  /** Changes valid frames at random. */
  @Test
  void shouldSurviveAnyBytes() {
    Random random = new Random(Seed.get());
    int broken = 0;
    int received = 0;
    long start = System.nanoTime();
    for (int round = 0; round < ROUNDS || System.nanoTime() - start < NANOS; round++) {
      // given
      Buffer bytes = Buffer.buffer();
      for (int id = 1; id <= 4; id++) {
        append(bytes, id, "a: b", "{}".repeat(random.nextInt(30)));
      }
      for (int change = random.nextInt(4); change > 0; change--) {
        bytes.setByte(random.nextInt(bytes.length()), (byte) random.nextInt(256));
      }

      // when
      Log log = new Log();
      read(log, bytes, random);

      // then
      assertTrue(log.broken <= 1, "the error is reported twice");
      assertEquals(0, memory.held());
      broken += log.broken;
      received += log.lines.size();
    }
    assertTrue(broken > ROUNDS / 100 && received > ROUNDS, broken + " " + received);
  }

  @Test
  void shouldRefuseFramesForWhichThereIsNoMemory() {
    // given
    Log log = new Log();
    Buffer bytes = Buffer.buffer();
    append(bytes, 1, "", "{}");
    append(bytes, 2, "", "");
    memory.keep(MEMORY_BYTES_MAX);

    // when
    read(log, bytes, new Random(2));

    // then
    assertEquals(List.of("1 429", text(2, Frame.MESSAGES, "", "")), log.lines);
    assertEquals(MEMORY_BYTES_MAX, memory.held());
  }

  private void read(Log log, Buffer bytes, Random random) {
    FrameReader reader = new FrameReader(log, memory);
    reader.allow(BODY_BYTES_MAX);
    int at = 0;
    while (at < bytes.length()) {
      int end = Math.min(bytes.length(), at + 1 + random.nextInt(1 + random.nextInt(3000)));
      reader.read(bytes.slice(at, end));
      at = end;
    }
    reader.close();
  }

  private static void append(Buffer out, int id, String headers, String body) {
    out.appendInt(FrameReader.HEAD_BYTES_COUNTED + headers.length() + body.length())
        .appendInt(id)
        .appendUnsignedShort(Frame.MESSAGES)
        .appendUnsignedShort(headers.length())
        .appendString(headers + body);
  }

  private static String text(int id, int kind, String headers, String body) {
    return id + " " + kind + " " + headers + "|" + body;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
