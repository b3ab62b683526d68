package io.distric.catalog.log;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.meaning.Meaning;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes values in the stored formats. Texts, arrays and lists begin with their length.
 */
public final class FieldCodec {

  private FieldCodec() {}

  /** Writes the fields of a value. */
  @FunctionalInterface
  public interface Writer<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  /** Reads the fields of a value. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  static <T> byte[] toBytes(T value, Writer<T> writer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      writer.write(out, value);
    } catch (IOException e) {
      throw new UncheckedIOException("internal error: writing to a byte array failed", e);
    }
    return bytes.toByteArray();
  }

  public static <T> void writeAll(DataOutputStream out, Collection<T> values, Writer<T> writer)
      throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      writer.write(out, value);
    }
  }

  public static <T> List<T> readAll(DataInputStream in, Reader<T> reader) throws IOException {
    List<T> values = new ArrayList<>();
    for (int count = in.readInt(); count > 0; count--) {
      values.add(reader.read(in));
    }
    return values;
  }

  public static void write(DataOutputStream out, ItemKey key) throws IOException {
    out.writeByte(key.kind().number());
    write(out, key.id());
  }

  public static ItemKey readKey(DataInputStream in) throws IOException {
    return new ItemKey(ItemKind.of(in.readByte()), read(in));
  }

  public static void write(DataOutputStream out, String text) throws IOException {
    write(out, text.getBytes(StandardCharsets.UTF_8));
  }

  static void write(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  public static String read(DataInputStream in) throws IOException {
    return new String(readBytes(in), StandardCharsets.UTF_8);
  }

  static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] bytes = in.readNBytes(length);
    if (bytes.length != length) {
      throw new IOException(
          "the data ends too early: expected %d bytes, but found %d"
              .formatted(length, bytes.length));
    }
    return bytes;
  }

  /** Writes one byte with the meaning of each item. */
  public static void writeMeanings(DataOutputStream out, List<CatalogItem> items)
      throws IOException {
    for (CatalogItem item : items) {
      out.writeByte(item.meaning().map(Meaning::level).orElse(0));
    }
  }

  /** Reads one of these bytes. At the end of the data, the item has no meaning of its own. */
  public static Optional<Meaning> readMeaning(DataInputStream in) throws IOException {
    int level = in.read();
    return level > 0 ? Optional.of(Meaning.ofLevel(level)) : Optional.empty();
  }
}
