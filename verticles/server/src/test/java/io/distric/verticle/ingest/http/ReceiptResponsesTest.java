package io.distric.verticle.ingest.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReceiptResponsesTest {

  private final ReceiptResponses responses = new ReceiptResponses();

  @Test
  void shouldSendTheRateLimitOnTheFastPath() {
    // given
    Receipt receipt =
        new Receipt(
            "m1", false, false, 1, List.of(), List.of(), 0, "", List.of(), List.of(), null,
            List.of(), List.of());
    Reply refusal = ProblemCode.OVERLOADED.retry("too many", 3);

    // when
    String accepted = encode(receipt);
    String refused = encode(refusal);

    // then
    assertTrue(accepted.startsWith("HTTP/1.1 202 Accepted\r\n"), accepted);
    assertTrue(accepted.contains("\r\nratelimit: x\r\n\r\n{"), accepted);
    assertTrue(refused.startsWith("HTTP/1.1 429 "), refused);
    assertTrue(refused.contains("\r\nratelimit: x\r\nretry-after: 3\r\n\r\n{"), refused);
  }

  private String encode(Reply reply) {
    ByteBuf bytes =
        responses.encode(UnpooledByteBufAllocator.DEFAULT, reply, Map.of("ratelimit", "x"));
    try {
      return bytes.toString(StandardCharsets.UTF_8);
    } finally {
      bytes.release();
    }
  }
}
