package io.distric.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the two formats of log entries, and data that a newer release has written. */
final class EntryFormatTest {

  private static final long OPTIONAL = 2L * 999;
  private static final long REQUIRED = OPTIONAL + 1;

  @Test
  void shouldStoreFieldsInFormat2() {
    // given
    TaggedFields fields =
        TaggedFields.NONE.with(Field.AFFINITY, "user-7").with(Field.SENDER, "10.0.0.1");

    // when
    TaggedFields decoded = decode(EntryCodec.encode(entry(fields), EntryCodec.FORMAT_2));

    // then
    assertEquals("user-7", decoded.text(Field.AFFINITY));
    assertEquals("10.0.0.1", decoded.text(Field.SENDER));
    assertEquals(fields, decoded);
  }

  @Test
  void shouldOmitFieldsInFormat1() {
    // given
    TaggedFields fields = TaggedFields.NONE.with(Field.SENDER, "10.0.0.1");

    // when
    byte[] encoded = EntryCodec.encode(entry(fields), EntryCodec.formatFor(3));

    // then
    assertEquals(1, encoded[0]);
    assertEquals(TaggedFields.NONE, decode(encoded));
  }

  @Test
  void shouldKeepUnknownFieldsThatAreOptional() {
    // given
    TaggedFields unknown = field(OPTIONAL);

    // when
    TaggedFields decoded =
        decode(EntryCodec.encode(entry(unknown.with(Field.SENDER, "a")), EntryCodec.FORMAT_2));

    // then
    assertEquals(unknown.with(Field.SENDER, "a"), decoded);
    assertEquals("a", decoded.text(Field.SENDER));
  }

  @Test
  void shouldRefuseUnknownContentThatIsRequired() {
    // given
    byte[] format = EntryCodec.encode(entry(TaggedFields.NONE), EntryCodec.FORMAT_2);
    format[0] = 3;
    byte[] command = EntryCodec.encode(entry(TaggedFields.NONE), EntryCodec.FORMAT_2);
    command[21] = 99;

    // when, then
    assertRefused("field 999", () -> field(REQUIRED));
    assertRefused("entry format 3", () -> decode(format));
    assertRefused("command 99", () -> decode(command));
  }

  private static void assertRefused(String what, Runnable read) {
    String message =
        String.valueOf(assertThrows(DamagedBytesException.class, read::run).getMessage());
    assertTrue(message.contains("this release does not know " + what), message);
    assertTrue(message.contains("use the newer release"), message);
  }

  private static TaggedFields field(long key) {
    WireWriter field = new WireWriter(16);
    field.varint(key);
    field.text("x");
    WireWriter fields = new WireWriter(16);
    fields.bytes(field.toByteArray());
    return TaggedFields.read(new WireReader(fields.toByteArray()));
  }

  private static Entry entry(TaggedFields fields) {
    Command.Run run = new Command.Run("r", "w", 1, new byte[0], Options.NONE, fields);
    Command message =
        new Command.AcceptMessage(
            "c",
            "m",
            1,
            null,
            null,
            1,
            1,
            List.of(),
            new byte[0],
            FieldChanges.NONE,
            List.of(run),
            List.of(),
            TaggedFields.NONE);
    return new Entry(1, 2, List.of(), List.of(), List.of(message, new Command.Advance()));
  }

  /** Returns the fields of the workflow run in an entry. */
  private static TaggedFields decode(byte[] entry) {
    Command command = EntryCodec.decode(ByteBuffer.wrap(entry)).commands().getFirst();
    return ((Command.AcceptMessage) command).runs().getFirst().fields();
  }
}
