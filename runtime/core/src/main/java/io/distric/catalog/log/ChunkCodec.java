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

  /** Marks that {@link CatalogItem#meaning} follows for each item. Begins with engine level 9. */
  private static final int MEANINGS = 2;

  private ChunkCodec() {}

  static Blob encode(List<CatalogItem> items) {
    return new Blob(CompressedFields.write(items, Deflater.BEST_SPEED, ChunkCodec::writeAll));
  }

  static List<CatalogItem> decode(byte[] blob) {
    return CompressedFields.read(blob, "stored catalog data", ChunkCodec::readAll);
  }

  /** The parts at the end are optional, and older releases do not read them. */
  private static void writeAll(DataOutputStream out, List<CatalogItem> items) throws IOException {
    FieldCodec.writeAll(out, items, ChunkCodec::write);
    if (items.stream().anyMatch(item -> item.timedAt() != item.updatedAt())) {
      out.writeByte(TIMES);
      for (CatalogItem item : items) {
        out.writeLong(item.timedAt());
      }
    }
    if (items.stream().anyMatch(item -> item.meaning().isPresent())) {
      out.writeByte(MEANINGS);
      FieldCodec.writeMeanings(out, items);
    }
  }

  private static List<CatalogItem> readAll(DataInputStream in) throws IOException {
    List<CatalogItem> items = new ArrayList<>(FieldCodec.readAll(in, ChunkCodec::read));
    int part = in.read();
    if (part == TIMES) {
      for (int i = 0; i < items.size(); i++) {
        items.set(i, items.get(i).timedAt(in.readLong()));
      }
      part = in.read();
    }
    for (int i = 0; part == MEANINGS && i < items.size(); i++) {
      items.set(i, items.get(i).with(FieldCodec.readMeaning(in)));
    }
    return items;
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
