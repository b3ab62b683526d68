package io.distric.catalog.change;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CompressedFields;
import io.distric.catalog.log.FieldCodec;
import io.distric.dsl.meaning.Meaning;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;

/**
 * The items that a proposal creates, changes and deletes.
 *
 * @param edits changed items by ascending keys
 * @param upgrades whether the change finishes the upgrade of the catalog
 */
public record ProposedEdits(List<Edit> edits, boolean upgrades) {

  public ProposedEdits {
    edits = List.copyOf(edits);
  }

  /**
   * A changed item.
   *
   * @param base version of the item to which the change applies; 0: the item did not exist
   * @param item the changed item; empty: it is deleted
   */
  public record Edit(ItemKey key, long base, Optional<CatalogItem> item) {}

  public static ProposedEdits of(ChangePlan plan, CatalogItems base) {
    List<Edit> edits = new ArrayList<>();
    plan.edits().forEach((key, item) -> edits.add(new Edit(key, version(key, base), item)));
    return new ProposedEdits(edits, plan.level() == ChangePlan.Level.RAISED);
  }

  /** Returns the version of an item; 0 if it does not exist. */
  private static long version(ItemKey key, CatalogItems items) {
    return items.find(key).map(CatalogItem::version).orElse(0L);
  }

  /** Returns the changed items without the deleted ones. */
  public List<CatalogItem> items() {
    return edits.stream().flatMap(edit -> edit.item().stream()).toList();
  }

  /** Returns the items that others have changed since the proposal was made. */
  public List<ItemKey> outdated(CatalogItems current) {
    return edits.stream()
        .filter(edit -> edit.base() != version(edit.key(), current))
        .map(Edit::key)
        .toList();
  }

  public byte[] encode() {
    return CompressedFields.write(
        this, Deflater.DEFAULT_COMPRESSION, (out, proposed) -> proposed.writeTo(out));
  }

  private void writeTo(DataOutputStream out) throws IOException {
    FieldCodec.writeAll(out, edits, ProposedEdits::write);
    if (upgrades || items().stream().anyMatch(item -> item.meaning().isPresent())) {
      FieldCodec.writeMeanings(out, items());
    }
    if (upgrades) {
      out.writeByte(1);
    }
  }

  private static void write(DataOutputStream out, Edit edit) throws IOException {
    FieldCodec.write(out, edit.key());
    out.writeLong(edit.base());
    out.writeBoolean(edit.item().isPresent());
    if (edit.item().isPresent()) {
      write(out, edit.item().get());
    }
  }

  private static void write(DataOutputStream out, CatalogItem item) throws IOException {
    FieldCodec.write(out, item.origin());
    // A new item gets the time of its approval, so that equal proposals have equal bytes.
    out.writeLong(item.createdAt() == item.updatedAt() ? 0 : item.createdAt());
    FieldCodec.write(out, item.content());
  }

  public static ProposedEdits decode(byte[] content) {
    if (content.length == 0 || content[0] != CompressedFields.FORMAT) {
      throw new IllegalStateException(
          "the proposal is damaged or from a newer release; reject it, and send the change again");
    }
    return CompressedFields.read(content, "a stored proposal", ProposedEdits::readFrom);
  }

  private static ProposedEdits readFrom(DataInputStream in) throws IOException {
    List<Edit> edits = new ArrayList<>();
    for (Edit edit : FieldCodec.readAll(in, ProposedEdits::edit)) {
      Optional<Meaning> meaning =
          edit.item().isPresent() ? FieldCodec.readMeaning(in) : Optional.empty();
      edits.add(new Edit(edit.key(), edit.base(), edit.item().map(item -> item.with(meaning))));
    }
    return new ProposedEdits(edits, in.read() == 1);
  }

  private static Edit edit(DataInputStream in) throws IOException {
    ItemKey key = FieldCodec.readKey(in);
    long base = in.readLong();
    return new Edit(key, base, in.readBoolean() ? Optional.of(item(key, in)) : Optional.empty());
  }

  /** Reads an item. It gets its version when it is applied. */
  private static CatalogItem item(ItemKey key, DataInputStream in) throws IOException {
    return new CatalogItem(key, 0, FieldCodec.read(in), in.readLong(), 0, FieldCodec.read(in));
  }
}
