package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.FieldChanges;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.ValueBytes;
import io.distric.dsl.window.WindowAccess;
import io.distric.storage.block.DecisionCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An evaluated message that used a window or a live row, or got a reply.
 *
 * @param sequence see {@link WindowValues#sequence}
 * @param type declared type of the message, or null
 * @param receivedAt time of receipt in milliseconds since the epoch, which was {@code now()}
 * @param time time at which windows counted the message; it is earlier for a record of Kafka
 * @param catalogVersion version of the rules that evaluated the message
 * @param matched ids of the matching rules, in the order of evaluation
 * @param payload the message as JSON, with the changes of the rules, so without removed fields
 * @param changes the fields that the rules have changed
 * @param windows the values of the windows that the rules saw
 * @param reply the reply as a JSON object; null if the message got none
 * @param rows the rows of live tables that the rules found, see {@link UsedRows}
 * @param roles the roles of its sender
 * @param keys the {@link #key} of each access to a window; none below engine level 10
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record KeptMessage(
    long sequence,
    String id,
    String client,
    @Nullable String type,
    long receivedAt,
    long time,
    long catalogVersion,
    List<String> matched,
    byte[] payload,
    FieldChanges changes,
    Value.Fields windows,
    byte @Nullable [] reply,
    Value.Fields rows,
    List<String> roles,
    long[] keys) {

  private static final byte[] NO_FIELDS = ValueBytes.write(UsedRows.NONE);

  /** Creates a message without keys. */
  public KeptMessage(
      long sequence,
      String id,
      String client,
      @Nullable String type,
      long receivedAt,
      long time,
      long catalogVersion,
      List<String> matched,
      byte[] payload,
      FieldChanges changes,
      Value.Fields windows,
      byte @Nullable [] reply,
      Value.Fields rows,
      List<String> roles) {
    this(
        sequence,
        id,
        client,
        type,
        receivedAt,
        time,
        catalogVersion,
        matched,
        payload,
        changes,
        windows,
        reply,
        rows,
        roles,
        new long[0]);
  }

  /** Returns a part of the keyed hash of a window, its key and its calendar period. */
  public static long key(WindowAccess access) {
    return access.keyHigh() >>> (Long.SIZE - Byte.SIZE * DecisionCursor.KEY_BYTES);
  }

  /** Returns the keys that a message stores. */
  public static long[] keysOf(List<WindowAccess> accesses) {
    long[] keys = new long[accesses.size()];
    Arrays.setAll(keys, i -> key(accesses.get(i)));
    return keys;
  }

  /** Appends the message with its length. {@link DecisionCursor} reads this format too. */
  public void write(WireWriter out) {
    int start = out.size();
    out.i32(0);
    out.varint(sequence);
    out.text(id);
    out.text(client);
    out.textOrNull(type);
    out.signed(receivedAt);
    out.signed(time);
    out.varint(catalogVersion);
    write(out, matched);
    out.bytes(payload);
    write(out, changes.added());
    write(out, changes.lost());
    out.bytes(ValueBytes.write(windows));
    out.bytesOrNull(reply);
    out.bytes(rows.fields().isEmpty() ? NO_FIELDS : ValueBytes.write(rows));
    write(out, roles);
    DecisionCursor.writeKeys(keys, out);
    out.patchI32(start, out.size() - start - Integer.BYTES);
  }

  private static void write(WireWriter out, List<String> texts) {
    out.varint(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      out.text(texts.get(i));
    }
  }

  /** Reads a message after its length. Later releases can append fields, which are ignored. */
  static KeptMessage read(WireReader in) {
    return new KeptMessage(
        in.varint(),
        in.text(),
        in.text(),
        in.textOrNull(),
        in.signed(),
        in.signed(),
        in.varint(),
        in.list(1, in::text),
        in.bytes(),
        new FieldChanges(in.list(1, in::text), in.list(1, in::text)),
        (Value.Fields) ValueBytes.readLazily(in.bytes()),
        in.bytesOrNull(),
        (Value.Fields) ValueBytes.read(in.bytes()),
        in.remaining() == 0 ? List.of() : in.list(1, in::text),
        DecisionCursor.readKeys(in));
  }

  /** Reads the messages of a {@link FactsCommand.Keep}. */
  static List<KeptMessage> readAll(byte[] chunk) {
    List<KeptMessage> all = new ArrayList<>();
    for (int at = 0; at < chunk.length; ) {
      int length = new WireReader(chunk, at, Integer.BYTES).i32();
      all.add(read(new WireReader(chunk, at + Integer.BYTES, length)));
      at += Integer.BYTES + length;
    }
    return all;
  }

  /** Returns a copy without some of its {@link #rows}. */
  KeptMessage withoutRows(List<String> hashes) {
    LinkedHashMap<String, Value> others = new LinkedHashMap<>(rows.fields());
    hashes.forEach(others::remove);
    return new KeptMessage(
        sequence,
        id,
        client,
        type,
        receivedAt,
        time,
        catalogVersion,
        matched,
        payload,
        changes,
        windows,
        reply,
        new Value.Fields(others),
        roles,
        keys);
  }
}
