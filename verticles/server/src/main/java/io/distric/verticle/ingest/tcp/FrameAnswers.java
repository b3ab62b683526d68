package io.distric.verticle.ingest.tcp;

import io.distric.api.Problem;
import io.distric.api.Reply;
import io.distric.codec.JsonText;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.http.BatchRefusal;
import io.distric.verticle.ingest.http.MessageResource;
import io.distric.verticle.ingest.http.ReceiptResponses;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes answers as frames, with the same status and JSON as over HTTP. Confined to the context of
 * the server, because it reuses its buffer.
 */
final class FrameAnswers {

  private static final int OK = 200;
  private static final int KEPT_BYTES_MIN = 4 << 10;
  private static final int KEPT_BYTES_MAX = 1 << 20;

  private JsonText text = new JsonText(KEPT_BYTES_MIN);

  /** Writes the answer to a frame without messages. */
  void ok(Buffer out, int id) {
    text.clear();
    append(out, id, OK);
  }

  /** Writes the answer to a client that has named its namespace. */
  void okIn(Buffer out, int id, String namespace) {
    byte[] header = ("namespace: " + namespace).getBytes(StandardCharsets.UTF_8);
    out.appendInt(FrameReader.HEAD_BYTES_COUNTED + header.length)
        .appendInt(id)
        .appendUnsignedShort(OK)
        .appendUnsignedShort(header.length)
        .appendBytes(header);
  }

  /** Writes the reply to a message. */
  void reply(Buffer out, int id, Reply reply) {
    text.clear();
    ReceiptResponses.write(text, reply, null);
    append(
        out, id, reply instanceof Problem problem ? problem.status() : ReceiptResponses.ACCEPTED);
  }

  /** Writes the replies to several messages, or one error if all were refused. */
  void replies(Buffer out, int id, @Nullable Reply[] replies, boolean lines) {
    Problem refusal = BatchRefusal.of(replies);
    if (refusal != null) {
      reply(out, id, refusal);
      return;
    }
    text.clear();
    ReceiptResponses.write(
        text, replies, new ResultWait[replies.length], lines, MessageResource.PATH);
    append(out, id, ReceiptResponses.ACCEPTED);
  }

  private void append(Buffer out, int id, int status) {
    out.appendInt(FrameReader.HEAD_BYTES_COUNTED + text.size())
        .appendInt(id)
        .appendUnsignedShort(status)
        // These answers have no headers.
        .appendUnsignedShort(0)
        .appendBytes(text.array(), 0, text.size());
    if (text.size() > KEPT_BYTES_MAX) {
      text = new JsonText(KEPT_BYTES_MIN);
    }
  }
}
