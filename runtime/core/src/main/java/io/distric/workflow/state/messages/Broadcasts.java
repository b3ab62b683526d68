package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The broadcasts that continue in later log entries, in order. Confined to the apply thread. */
public final class Broadcasts implements StatePart<Broadcasts.Change> {

  private final ArrayDeque<Broadcast> queue = new ArrayDeque<>();

  /** A change of the queue. */
  sealed interface Change {}

  /** A broadcast joins the end of the queue. */
  public record Added(Broadcast broadcast) implements Change {}

  /**
   * The first broadcast has visited more instances.
   *
   * @param rest null if it has ended
   */
  public record Continued(@Nullable Broadcast rest) implements Change {}

  public int size() {
    return queue.size();
  }

  public @Nullable Broadcast first() {
    return queue.peekFirst();
  }

  public Stream<Broadcast> stream() {
    return queue.stream();
  }

  /** Returns the engine time at which the first one continues, or {@link Long#MAX_VALUE}. */
  public long dueAt() {
    return queue.isEmpty() ? Long.MAX_VALUE : queue.getFirst().position().dueAt();
  }

  /** Returns whether a new broadcast could overtake another one on the way to an instance. */
  public boolean mayOverlap(Broadcast next, boolean anySpelling) {
    return queue.stream().anyMatch(it -> next.mayOverlap(it, anySpelling));
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.BROADCASTS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Added added -> queue.addLast(added.broadcast);
      case Continued continued -> {
        queue.removeFirst();
        if (continued.rest != null) {
          queue.addFirst(continued.rest);
        }
      }
    }
  }

  @Override
  public Copy copy() {
    List<Broadcast> all = List.copyOf(queue);
    return new Copy(
        all.size(), snapshot -> snapshot.records(all.stream().map(Broadcast::toBytes).toList()));
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    queue.addLast(Broadcast.readFrom(new WireReader(snapshot.record())));
  }
}
