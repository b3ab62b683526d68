package io.distric.catalog.log;

import io.distric.catalog.item.CatalogItem;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;

/** Encodes catalog items as a compressed blob. */
final class ChunkCodec {

  /** Marks that {@link CatalogItem#timedAt} follows for each item. */
  private static final int TIMES = 1;

  private ChunkCodec() {}

  static Blob encode(List<CatalogItem> items) {
    return new Blob(CompressedFields.write(items, Deflater.BEST_SPEED, ChunkCodec::writeAll));
  }

  static List<CatalogItem> decode(byte[] blob) {
    return CompressedFields.read(blob, "stored catalog data", ChunkCodec::readAll);
  }

  /** The times at the end are optional, and older releases do not read them. */
  private static void writeAll(DataOutputStream out, List<CatalogItem> items) throws IOException {
    FieldCodec.writeAll(out, items, ChunkCodec::write);
    if (items.stream().anyMatch(item -> item.timedAt() != item.updatedAt())) {
      out.writeByte(TIMES);
      for (CatalogItem item : items) {
        out.writeLong(item.timedAt());
      }
    }
  }

  private static List<CatalogItem> readAll(DataInputStream in) throws IOException {
    List<CatalogItem> items = FieldCodec.readAll(in, ChunkCodec::read);
    if (in.read() != TIMES) {
      return items;
    }
    List<CatalogItem> timed = new ArrayList<>(items.size());
    for (CatalogItem item : items) {
      timed.add(item.timedAt(in.readLong()));
    }
    return timed;
  }

  private static void write(DataOutputStream out, CatalogItem item) throws IOException {
    FieldCodec.write(out, item.key());
    out.writeLong(item.version());
    FieldCodec.write(out, item.origin());
    out.writeLong(item.createdAt());
    out.writeLong(item.updatedAt());
    FieldCodec.write(out, item.content());
  }

  private static CatalogItem read(DataInputStream in) throws IOException {
    return new CatalogItem(
        FieldCodec.readKey(in),
        in.readLong(),
        FieldCodec.read(in),
        in.readLong(),
        in.readLong(),
        FieldCodec.read(in));
  }
}
