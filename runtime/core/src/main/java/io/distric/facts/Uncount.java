package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;

/** Takes counted messages out of windows. A repetition of the command changes nothing. */
public record Uncount(List<Uncount.Message> messages) implements FactsCommand {

  /**
   * A counted message.
   *
   * @param owner the name under which {@link CountedIds} has the id
   * @param sequence tells the message from a later one with the same id
   * @param windows ids of the windows that must not hold the message. It never returns to them
   */
  public record Message(String owner, String id, long sequence, List<Long> windows) {

    /** Refers to a message that has got its {@link WindowValues#sequence}. */
    public static Message of(WindowedMessage counted, long sequence, List<Long> windows) {
      return new Message(CountedIds.owner(counted), counted.id(), sequence, windows);
    }

    /** Returns about how many bytes the message takes in an entry. */
    public int size() {
      return owner.length() + id.length() + Long.BYTES * (2 + windows.size());
    }
  }

  void write(WireWriter out) {
    out.varint(messages.size());
    for (Message message : messages) {
      out.text(message.owner());
      out.text(message.id());
      out.varint(message.sequence());
      out.varint(message.windows().size());
      message.windows().forEach(out::i64);
    }
  }

  static Uncount read(WireReader in) {
    return new Uncount(
        in.list(
            1, () -> new Message(in.text(), in.text(), in.varint(), in.list(Long.BYTES, in::i64))));
  }
}
