package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowShape;
import java.util.ArrayList;
import java.util.List;

/** A change of a window by an operator. */
public sealed interface WindowCommand extends FactsCommand {

  /** The {@link PastMessage#receivedAt} of a message that no node has received. */
  long NOT_RECEIVED = -1;

  /** Forgets the messages of one key. */
  record Reset(WindowAccess key) implements WindowCommand {}

  /**
   * Adds messages to a fill, which rules do not see yet. The first part replaces an unfinished fill
   * of the window.
   *
   * @param window see {@link WindowShape#id}
   * @param fill the id that the client has chosen
   * @param number position of the part, from 0; a repeated part is ignored
   * @param messages the messages that the window takes, unless they are too new
   */
  record FillPart(long window, String fill, int number, List<PastMessage> messages, Sent sent)
      implements WindowCommand {}

  /**
   * The numbers of the messages that a client has sent in a part.
   *
   * @param stored messages with a time of receipt
   * @param withoutKey messages that were left out, because they had no key
   * @param invalid messages that violated their schema
   */
  record Sent(int all, int stored, int withoutKey, int invalid) {}

  /**
   * Replaces the earlier fill of a window.
   *
   * @param parts the number of parts that the client has sent
   * @param since the fill has all messages from this time on, in milliseconds since the epoch
   * @param catalogVersion a version that has the window
   */
  record FinishFill(long window, String fill, int parts, long since, long catalogVersion)
      implements WindowCommand {}

  /**
   * A message of a fill. Times are milliseconds since the epoch.
   *
   * @param receivedAt when a node of this cluster received it, or {@link #NOT_RECEIVED}
   */
  record PastMessage(WindowAccess access, long time, long receivedAt) {}

  /** Writes the stored form. */
  default void write(WireWriter out) {
    List<WindowShape> shapes = new ArrayList<>();
    switch (this) {
      case Reset(WindowAccess key) -> {
        out.u8('R');
        FactsCodec.write(out, key, shapes);
      }
      case FillPart part -> {
        out.u8('P');
        out.i64(part.window());
        out.text(part.fill());
        out.i32(part.number());
        out.varint(part.messages().size());
        for (PastMessage message : part.messages()) {
          FactsCodec.write(out, message.access(), shapes);
          out.signed(message.time());
          out.signed(message.receivedAt());
        }
        out.i32(part.sent().all());
        out.i32(part.sent().stored());
        out.i32(part.sent().withoutKey());
        out.i32(part.sent().invalid());
      }
      case FinishFill finish -> {
        out.u8('F');
        out.i64(finish.window());
        out.text(finish.fill());
        out.i32(finish.parts());
        out.signed(finish.since());
        out.varint(finish.catalogVersion());
      }
    }
  }

  /** Reads the output of {@link #write}. */
  static WindowCommand read(WireReader in) {
    List<WindowShape> shapes = new ArrayList<>();
    int tag = in.u8();
    return switch (tag) {
      case 'R' -> new Reset(FactsCodec.access(in, shapes));
      case 'P' ->
          new FillPart(
              in.i64(),
              in.text(),
              in.i32(),
              in.list(
                  1,
                  () -> new PastMessage(FactsCodec.access(in, shapes), in.signed(), in.signed())),
              new Sent(in.i32(), in.i32(), in.i32(), in.i32()));
      case 'F' -> new FinishFill(in.i64(), in.text(), in.i32(), in.signed(), in.varint());
      default -> throw in.unknown("command for a window " + tag);
    };
  }
}
