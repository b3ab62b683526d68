package io.distric.storage.journal;

import io.distric.api.ErasedIds;
import io.distric.storage.DurableFile;
import io.distric.storage.EventJournal.Gap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The erased ids of a journal. They are also in a file, so that they stay hidden while a restarted
 * node applies its log again. The apply thread changes them; any thread may read them.
 */
public final class HiddenIds {

  private static final int ID_BYTES = 16;
  private static final int OTHER_BYTES = Long.BYTES + Integer.BYTES;

  private final Path file;

  /** The ids after the last entry that has changed them. */
  private volatile Change latest;

  private Change stored;

  /** The ids of the state, which is older than {@link #latest} during a replay. */
  private ErasedIds ofState = ErasedIds.NONE;

  private volatile ErasedIds ids;
  private volatile long applied;

  private record Change(long index, ErasedIds ids) {}

  HiddenIds(Path file, JournalDamage damage) throws IOException {
    this.file = file;
    latest = read(file, damage);
    stored = latest;
    ids = latest.ids();
  }

  public ErasedIds ids() {
    return ids;
  }

  /** Returns an index whose erasures the following calls of {@link #ids} include. */
  public long applied() {
    return applied;
  }

  /** Takes the ids of the state after a log entry. Returns whether to call {@link #store}. */
  @SuppressWarnings("ReferenceEquality") // each change gives another object
  boolean update(ErasedIds state, long index) {
    boolean replays = index < latest.index();
    boolean changed = !replays && state != latest.ids();
    if (changed) {
      latest = new Change(index, state);
    }
    if (!replays) {
      ids = state;
    } else if (state != ofState) {
      ids = latest.ids().with(state.all());
    }
    ofState = state;
    applied = index;
    return changed;
  }

  /** Writes the file. One thread at a time. */
  void store() throws IOException {
    Change change = latest;
    if (change.equals(stored)) {
      return;
    }
    if (change.ids().isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      ByteBuffer out = ByteBuffer.allocate(OTHER_BYTES + change.ids().size() * ID_BYTES);
      out.putLong(change.index());
      for (UUID id : change.ids().all()) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
      }
      out.putInt(SegmentIndexFile.crc(out.duplicate().flip()));
      DurableFile.replace(file, out.array());
    }
    stored = change;
  }

  private static Change read(Path file, JournalDamage damage) throws IOException {
    Change none = new Change(0, ErasedIds.NONE);
    if (!Files.exists(file)) {
      return none;
    }
    ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
    int end = in.limit() - Integer.BYTES;
    if (in.limit() % ID_BYTES != OTHER_BYTES
        || in.getInt(end) != SegmentIndexFile.crc(in.duplicate().limit(end))) {
      // The ids come back from the replicated log. Without any, nothing would replace the file.
      damage.found(file, "damaged", new Gap(0, 0));
      Files.delete(file);
      return none;
    }
    long index = in.getLong();
    List<UUID> ids = new ArrayList<>();
    while (in.position() < end) {
      ids.add(new UUID(in.getLong(), in.getLong()));
    }
    return new Change(index, ErasedIds.NONE.with(ids));
  }
}
