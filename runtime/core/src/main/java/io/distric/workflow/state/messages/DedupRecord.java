package io.distric.workflow.state.messages;

import io.distric.api.InputViolation;
import io.distric.api.SignalReceipt;
import io.distric.api.StartReceipt;
import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * An accepted message in the dedup window.
 *
 * @param client client that sent the message
 * @param bodyHash hash of the body, to detect another message with the same id
 * @param time engine time at which the message was accepted
 * @param receipt the reply to the client
 */
public record DedupRecord(
    String client, String messageId, long bodyHash, long time, Outcome.Accepted receipt)
    implements DedupWindow.Change {

  /** The hash of the body in an erased record. Each body counts as a repetition. */
  static final long ERASED_BODY = 0;

  /** Returns whether only the hash of the id is left, and the ids of the instances. */
  public boolean isErased() {
    return client.isEmpty() && messageId.isEmpty();
  }

  /** Returns whether a body counts as a repetition. */
  public boolean hadBody(long hash) {
    return isErased() || bodyHash == hash;
  }

  /** Returns the record without its values. It is never longer than this one. */
  DedupRecord erased() {
    return new DedupRecord(
        "",
        "",
        ERASED_BODY,
        time,
        new Outcome.Accepted(
            receipt.catalogVersion(),
            List.of(),
            receipt.instances(),
            receipt.index(),
            receipt.ordinal(),
            true));
  }

  /** Writes the record. The hash of its key and the time come first, with a fixed length. */
  void writeTo(WireWriter out, long hash) {
    out.i64(hash);
    out.i64(time);
    writeKey(out, client, messageId);
    out.i64(bodyHash);
    out.varint(receipt.catalogVersion());
    out.varint(receipt.index());
    out.varint(receipt.ordinal());
    out.varint(receipt.matched().size());
    receipt.matched().forEach(out::text);
    out.varint(receipt.instances().size());
    receipt.instances().forEach(out::uuid);
    SignalReceipt.write(out, receipt.signals());
    if (receipt.reply() != null || !receipt.violations().isEmpty() || !receipt.starts().isEmpty()) {
      // Before a reply, an empty list of signals cannot be left out.
      if (receipt.signals().isEmpty()) {
        out.varint(0);
      }
      out.text(Objects.requireNonNullElse(receipt.reply(), ""));
      InputViolation.write(out, receipt.violations());
      if (receipt.violations().isEmpty() && !receipt.starts().isEmpty()) {
        out.varint(0);
      }
      StartReceipt.write(out, receipt.starts());
    }
  }

  static void writeKey(WireWriter out, String client, String messageId) {
    out.text(client);
    out.text(messageId);
  }

  /** Throws an exception if a record is damaged. */
  static void requireValid(Slice packed) {
    if (endsAfterInstances(packed.reader())) {
      return;
    }
    WireReader in = packed.reader();
    // An erased record is filled up with zeros.
    if (!readFrom(in).isErased()) {
      in.expectEnd();
    }
  }

  /** Checks the same as {@link #readFrom} without creating objects. Most records have no more. */
  private static boolean endsAfterInstances(WireReader in) {
    in.i64(); // the hash of the key
    in.i64(); // the time
    in.skipBytes(); // the client
    in.skipBytes(); // the id of the message
    in.i64(); // the hash of the body
    in.varint(); // the version of the catalog
    in.varint(); // the index
    in.varintIn(0, Integer.MAX_VALUE); // the ordinal
    for (int rules = in.count(1); rules > 0; rules--) {
      in.skipBytes();
    }
    int instances = in.count(16);
    return in.remaining() == 16 * instances;
  }

  public static DedupRecord readFrom(WireReader in) {
    in.i64(); // the hash of the key
    long time = in.i64();
    String client = in.text();
    String messageId = in.text();
    long bodyHash = in.i64();
    long catalogVersion = in.varint();
    long index = in.varint();
    int ordinal = in.varintIn(0, Integer.MAX_VALUE);
    List<String> matched = in.list(1, in::text);
    List<UUID> instances = in.list(16, in::uuid);
    List<SignalReceipt> signals = SignalReceipt.read(in);
    String reply = in.remaining() == 0 ? "" : in.text();
    // Only a repeated message gets the stored receipt, so it is a duplicate.
    Outcome.Accepted receipt =
        new Outcome.Accepted(
            catalogVersion,
            matched,
            instances,
            index,
            ordinal,
            true,
            signals,
            reply.isEmpty() ? null : reply,
            InputViolation.read(in),
            StartReceipt.read(in));
    return new DedupRecord(client, messageId, bodyHash, time, receipt);
  }
}
