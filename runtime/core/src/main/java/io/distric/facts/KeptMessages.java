package io.distric.facts;

import io.distric.codec.WireReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kept messages at one point in time. Immutable. Its methods take time in proportion to the
 * number of messages, so event loops must not call them.
 */
public final class KeptMessages {

  private final List<Chunk> chunks;
  private final long droppedUntil;

  /**
   * The messages of one {@link FactsCommand.Keep}.
   *
   * @param sequence number of counted messages when the command was applied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Chunk(long id, long newest, long sequence, byte[] messages) {}

  /** The place of a message in its chunk. */
  private record Place(Chunk chunk, int offset, int length, long sequence) {

    WireReader reader() {
      return new WireReader(chunk.messages(), offset, length);
    }

    KeptMessage read() {
      return KeptMessage.read(reader());
    }

    /** A message that was not counted follows those that were counted before it was kept. */
    long order() {
      return sequence == 0 ? 2 * chunk.sequence() + 1 : 2 * sequence;
    }

    boolean isOf(String id, @Nullable String client) {
      WireReader in = reader();
      in.varint();
      return in.text().equals(id) && (client == null || in.text().equals(client));
    }
  }

  KeptMessages(List<Chunk> chunks, long droppedUntil) {
    this.chunks = chunks;
    this.droppedUntil = droppedUntil;
  }

  /**
   * The time of receipt of the newest message that was dropped because of a limit, in milliseconds
   * since the epoch; 0 if none was.
   */
  public long droppedUntil() {
    return droppedUntil;
  }

  /**
   * Returns the latest message with an id, among those that have a copy with a wanted time of
   * receipt. Of a repeated message, it returns the first copy.
   *
   * @param client null: any client
   */
  public Optional<KeptMessage> find(String id, @Nullable String client, LongPredicate received) {
    List<Place> copies = new ArrayList<>();
    forEach(
        Long.MIN_VALUE,
        place -> {
          if (place.isOf(id, client)) {
            copies.add(place);
          }
        });
    return copies.reversed().stream()
        .filter(copy -> received.test(copy.read().receivedAt()))
        .findFirst()
        .map(last -> copies.stream().filter(it -> isRepetition(it, last)).findFirst().orElse(last))
        .map(Place::read);
  }

  /**
   * Returns the messages that were received at or after a time, in the order in which windows
   * counted them. A message that windows recognized as repeated appears once.
   */
  public Stream<KeptMessage> since(long millis) {
    return since(millis, null);
  }

  /**
   * Does the same.
   *
   * @param repetitions gets the further copies of repeated messages before this method returns
   */
  public Stream<KeptMessage> since(long millis, @Nullable Consumer<KeptMessage> repetitions) {
    List<Place> all = new ArrayList<>();
    forEach(millis, all::add);
    all.sort(Comparator.comparingLong(Place::order));
    List<Place> firsts = new ArrayList<>(all.size());
    for (Place place : all) {
      if (firsts.isEmpty() || !isRepetition(firsts.getLast(), place)) {
        firsts.add(place);
      } else if (repetitions != null) {
        repetitions.accept(place.read());
      }
    }
    return firsts.stream().map(Place::read).filter(message -> message.receivedAt() >= millis);
  }

  /** Passes on the id and the messages of each {@link FactsCommand.Keep}, with all repetitions. */
  public void forEachChunk(BiConsumer<Long, List<KeptMessage>> action) {
    chunks.forEach(chunk -> action.accept(chunk.id(), KeptMessage.readAll(chunk.messages())));
  }

  private static boolean isRepetition(Place first, Place later) {
    return later.sequence() != 0 && later.sequence() == first.sequence();
  }

  private void forEach(long since, Consumer<Place> action) {
    for (Chunk chunk : chunks) {
      byte[] bytes = chunk.messages();
      for (int at = 0; chunk.newest() >= since && at < bytes.length; ) {
        WireReader in = new WireReader(bytes, at, bytes.length - at);
        int length = in.i32();
        action.accept(new Place(chunk, at + Integer.BYTES, length, in.varint()));
        at += Integer.BYTES + length;
      }
    }
  }
}
