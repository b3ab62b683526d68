package io.distric.codec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reusable hash table that numbers the texts of a record, so that each is written only once.
 * Confined to one thread.
 */
public final class StringTable {

  private static final int CAPACITY_KEPT = 1 << 15;

  private final List<String> texts = new ArrayList<>();
  private int[] slots = new int[1 << 10];

  /** Returns the number of a text, starting from 1, or 0 for null. Adds new texts. */
  public int number(@Nullable String text) {
    if (text == null) {
      return 0;
    }
    int slot = slot(text);
    if (slots[slot] != 0) {
      return slots[slot];
    }
    texts.add(text);
    slots[slot] = texts.size();
    if (texts.size() * 2 > slots.length) {
      grow();
    }
    return texts.size();
  }

  /** Returns the slot of a text, or the free one for a new text. */
  private int slot(String text) {
    int mask = slots.length - 1;
    int hash = text.hashCode();
    int slot = (hash ^ (hash >>> 16)) & mask;
    while (slots[slot] != 0 && !texts.get(slots[slot] - 1).equals(text)) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  public int size() {
    return texts.size();
  }

  /** Writes the texts in the order of their numbers. */
  public void writeTo(WireWriter out) {
    for (String text : texts) {
      out.bytesOrNull(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Removes all texts. */
  public void clear() {
    texts.clear();
    if (slots.length > CAPACITY_KEPT) {
      slots = new int[1 << 10];
    } else {
      Arrays.fill(slots, 0);
    }
  }

  private void grow() {
    slots = new int[slots.length * 2];
    for (int number = 1; number <= texts.size(); number++) {
      slots[slot(texts.get(number - 1))] = number;
    }
  }
}
