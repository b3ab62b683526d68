package io.distric.verticle.evaluate;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.SavedMessage;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.PayloadDecoder;
import io.distric.verticle.refusal.LargeMessages;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages of all formats as JSON. Plain JSON is not copied. Other formats are converted in a
 * buffer that the next message overwrites. Confined to the evaluator's context.
 */
final class MessageReader {

  private final PayloadDecoder decoder;
  private final int bytesMax;
  private InboundMessage sent;
  private InboundMessage body;

  /** The sender of the last message and its client. Most messages follow one of the same client. */
  private Sender sender = Sender.UNKNOWN;

  private @Nullable Client identity;

  /**
   * A message that waits for the values of its windows.
   *
   * @param body see {@link MessageReader#body}
   * @param complete the result of {@link MessageReader#read}
   */
  record Decoded(InboundMessage body, InboundMessage complete, SavedMessage fields) {}

  /**
   * Creates a reader.
   *
   * @param decoder converts messages to JSON
   * @param bytesMax maximum size of a message as JSON
   */
  @SuppressWarnings("NullAway.Init") // read() sets the messages
  MessageReader(PayloadDecoder decoder, int bytesMax) {
    this.decoder = decoder;
    this.bytesMax = bytesMax;
  }

  /** Returns the reply to a message that is too large to be read, or null. */
  @Nullable Problem tooLarge(InboundMessage message) {
    return message.length() <= bytesMax
        ? null
        : LargeMessages.problem(
            ProblemCode.MESSAGE_TOO_LARGE,
            "the message has %s bytes, but ingest.messageBytesMax allows %s"
                .formatted(message.length(), bytesMax));
  }

  /**
   * Reads a message, and returns it as JSON, to which its source, time and headers are added as
   * fields. Valid until the next call.
   */
  InboundMessage read(InboundMessage message, MessageView view, long now) throws MalformedMessage {
    sent = message;
    body = decoder.read(message);
    return readBody(view, now);
  }

  /** Like {@link #read}, for a message that {@link #save} will keep. */
  InboundMessage readToKeep(InboundMessage message, MessageView view, long now)
      throws MalformedMessage {
    sent = message;
    body = decoder.read(message);
    if (isConverted()) {
      body = body.withJson(Arrays.copyOf(body.bytes(), body.length()), body.length(), body.type());
    }
    return readBody(view, now);
  }

  /**
   * Keeps the last message for {@link #restore}. Returns null if this takes more memory than its
   * server has counted, see {@link Expansions}.
   *
   * @param complete the result of {@link #readToKeep}
   */
  @Nullable Decoded save(InboundMessage complete, MessageView view) {
    SavedMessage fields = view.save();
    long bytes = fields.bytes();
    bytes += isConverted() ? body.length() : 0;
    bytes += body.context() == null ? 0 : complete.length();
    return bytes <= Expansions.allowed(sent) ? new Decoded(body, complete, fields) : null;
  }

  /** Like {@link #read}, for a message that any reader for the same rules has saved. */
  InboundMessage restore(InboundMessage message, Decoded decoded, MessageView view, long now) {
    sent = message;
    body = decoded.body();
    view.restore(decoded.fields(), now);
    return decoded.complete();
  }

  /** Reads the last message with another time. It must be valid. */
  void readAgain(MessageView view, long now) {
    try {
      var _ = readBody(view, now);
    } catch (MalformedMessage e) {
      throw new IllegalStateException("a message is valid only at its first reading", e);
    }
  }

  private boolean isConverted() {
    return sent.format() != InboundMessage.Format.JSON;
  }

  private InboundMessage readBody(MessageView view, long now) throws MalformedMessage {
    if (body.context() != null) {
      byte[] joined = body.context().addTo(body.bytes(), body.offset(), body.length());
      InboundMessage complete = body.withJson(joined, joined.length, body.type());
      try {
        view(complete, view, now);
        return complete;
      } catch (MalformedMessage e) {
        if (e.kind() != MalformedMessage.Kind.DUPLICATE_KEY) {
          throw e;
        }
        // The payload can have fields with these names itself. They take precedence.
      }
    }
    view(body, view, now);
    return body;
  }

  /** Returns the last message in its original format. */
  InboundMessage sent() {
    return sent;
  }

  /** Returns the last message as JSON, without its context. */
  InboundMessage body() {
    return body;
  }

  /** Returns the sender of a message, with its roles. */
  Sender sender(InboundMessage message) {
    if (!Objects.equals(message.identity(), identity) || !message.client().equals(sender.name())) {
      identity = message.identity();
      sender = new Sender(message.client(), identity == null ? List.of() : identity.roleWords());
    }
    return sender;
  }

  private void view(InboundMessage json, MessageView view, long now) throws MalformedMessage {
    if (json.length() > bytesMax) {
      throw new MalformedMessage(
          MalformedMessage.Kind.TOO_LARGE,
          "the message has %d bytes as JSON, but ingest.messageBytesMax allows %d"
              .formatted(json.length(), bytesMax),
          0,
          "");
    }
    try {
      if (json.fixedId()) {
        view.readData(json.bytes(), json.offset(), json.length(), now, json.type());
      } else {
        view.readJson(json.bytes(), json.offset(), json.length(), now, json.type());
      }
      view.setSender(sender(json));
    } catch (MalformedMessage e) {
      throw isConverted() ? asJson(e) : e;
    }
  }

  /** Adds to an error that its position refers to the JSON into which the message was converted. */
  private static MalformedMessage asJson(MalformedMessage e) {
    return new MalformedMessage(
        e.kind(), e.getMessage() + " in the message as JSON", e.position(), e.pointer());
  }
}
