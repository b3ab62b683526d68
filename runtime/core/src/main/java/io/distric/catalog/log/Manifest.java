package io.distric.catalog.log;

import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The list of a catalog version's chunks, in the order of their items.
 *
 * @param chunks chunks in ascending order, without overlaps
 * @param notes hash of the blob with the {@link ItemNotes}; empty if an old release wrote the
 *     version
 * @param upgraded whether the version has engine level 13
 */
public record Manifest(List<Chunk> chunks, String notes, boolean upgraded) {

  public static final Manifest EMPTY = new Manifest(List.of(), "", false);

  private static final int FORMAT = 1;

  /**
   * Each chunk also lists its parts. Used only if one has parts, because older releases stop at it.
   */
  private static final int FORMAT_WITH_PARTS = 2;

  /** Has the fields of {@link #FORMAT_WITH_PARTS}, and says that the version is upgraded. */
  private static final int FORMAT_UPGRADED = 3;

  public Manifest {
    chunks = List.copyOf(chunks);
  }

  /**
   * Successive items in one blob.
   *
   * @param first key of the first item
   * @param bytes size of their content in bytes
   * @param parts hashes of the blobs with the content of a large item, which is the only one in its
   *     chunk; otherwise empty, see {@link LargeItems}
   */
  record Chunk(String hash, ItemKey first, int items, int bytes, List<String> parts) {
    Chunk {
      parts = List.copyOf(parts);
    }

    boolean isLarge() {
      return !parts.isEmpty();
    }
  }

  public long bytes() {
    return chunks.stream().mapToLong(Chunk::bytes).sum();
  }

  /** Returns the position of the only chunk that can contain an item. */
  int position(ItemKey key) {
    int low = 0;
    int high = chunks.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (chunks.get(middle).first().compareTo(key) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Returns the chunks with all items of a kind. They may also contain other items. */
  public List<Chunk> holding(ItemKind kind) {
    int end = chunks.size();
    while (end > 0 && chunks.get(end - 1).first().kind().compareTo(kind) > 0) {
      end--;
    }
    return end == 0 ? List.of() : chunks.subList(position(new ItemKey(kind, "")), end);
  }

  /** Returns the chunks that another version does not have, in order. */
  List<Chunk> without(Manifest other) {
    Set<Chunk> shared = new HashSet<>(other.chunks);
    return chunks.stream().filter(chunk -> !shared.contains(chunk)).toList();
  }

  Blob encode() {
    return new Blob(FieldCodec.toBytes(this, (out, manifest) -> manifest.writeTo(out)));
  }

  private void writeTo(DataOutputStream out) throws IOException {
    boolean withParts = upgraded || chunks.stream().anyMatch(Chunk::isLarge);
    int earlierFormat = withParts ? FORMAT_WITH_PARTS : FORMAT;
    out.writeByte(upgraded ? FORMAT_UPGRADED : earlierFormat);
    FieldCodec.writeAll(out, chunks, (to, chunk) -> write(to, chunk, withParts));
    if (!notes.isEmpty()) {
      FieldCodec.write(out, notes);
    }
  }

  private static void write(DataOutputStream out, Chunk chunk, boolean withParts)
      throws IOException {
    FieldCodec.write(out, chunk.hash);
    FieldCodec.write(out, chunk.first);
    out.writeInt(chunk.items);
    out.writeInt(chunk.bytes);
    if (withParts) {
      FieldCodec.writeAll(out, chunk.parts, FieldCodec::write);
    }
  }

  static Manifest decode(byte[] blob) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(blob))) {
      int format = in.readByte();
      if (format < FORMAT || format > FORMAT_UPGRADED) {
        throw new UnknownEntryException(
            "the list of rules and workflows of a catalog version has the format " + format);
      }
      List<Chunk> chunks = FieldCodec.readAll(in, from -> readChunk(from, format != FORMAT));
      String notes = in.available() > 0 ? FieldCodec.read(in) : "";
      return new Manifest(chunks, notes, format == FORMAT_UPGRADED);
    } catch (IOException e) {
      throw new IllegalStateException("stored catalog data is damaged" + Blob.REPAIR, e);
    }
  }

  private static Chunk readChunk(DataInputStream in, boolean withParts) throws IOException {
    return new Chunk(
        FieldCodec.read(in),
        FieldCodec.readKey(in),
        in.readInt(),
        in.readInt(),
        withParts ? FieldCodec.readAll(in, FieldCodec::read) : List.of());
  }
}
