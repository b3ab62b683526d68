package io.distric.verticle.route;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits for the outputs of several instances. It takes them from events, and so does
 * not read the journal for instances that end while it waits. Confined to the event loop of the
 * request.
 */
public final class OutputsWait implements InstanceWaits.Listener {
  private static final int INSTANCES_MAX = 64;
  private static final int OUTPUT_BYTES_MAX = 8 << 10;

  /** How long the first end waits for the others. */
  private static final long LINGER_MILLIS = 5;

  private final Call call;
  private final InstanceWaits<UUID> waits;
  private final Predicate<Event.InstanceChanged> mayRead;
  private final Set<UUID> open;
  private final List<End> ends = new ArrayList<>();
  private final List<Long> timers = new ArrayList<>();
  private boolean closed;

  /**
   * The end of an instance.
   *
   * @param shown whether the answer has its output
   */
  public record End(UUID instance, boolean shown, byte @Nullable [] output) {
    /** Keeps only the small output of a completed instance. */
    public static End of(UUID instance, Status status, byte @Nullable [] output) {
      boolean shown =
          status == Status.COMPLETED && (output == null || output.length <= OUTPUT_BYTES_MAX);
      return new End(instance, shown, shown ? output : null);
    }
  }

  /** Creates the wait. Instances that the client may not read stay open, as missing ones do. */
  public OutputsWait(
      Call call,
      List<UUID> ids,
      InstanceWaits<UUID> waits,
      Predicate<Event.InstanceChanged> mayRead) {
    this.call = call;
    this.waits = waits;
    this.mayRead = mayRead;
    open = new LinkedHashSet<>(ids);
  }

  /** Reads the parameter {@code instances}, which can be repeated. */
  public static List<UUID> ids(List<String> values) {
    String[] ids = values.isEmpty() ? new String[0] : String.join(",", values).split(",", -1);
    if (ids.length == 0 || ids.length > INSTANCES_MAX) {
      throw RefusedException.badParameter(
          "instances must have 1 to %d ids with commas between them, not %d"
              .formatted(INSTANCES_MAX, ids.length),
          "instances");
    }
    return Stream.of(ids).map(PathIds::parse).toList();
  }

  /** Collects the ends from now on. */
  public void listen() {
    call.onEnd(this::close);
    open.forEach(id -> waits.add(id, this));
  }

  /** Adds the instances that had ended before, and starts the time-out. */
  public void begin(List<End> earlier, long timeoutMillis) {
    earlier.forEach(this::add);
    answerAfter(timeoutMillis);
  }

  @Override
  public void wake(@Nullable Event event) {
    if (event == null) {
      // The next request of the client reads the instances again.
      answer();
    } else if (event instanceof Event.InstanceChanged changed && mayRead.test(changed)) {
      add(End.of(changed.instance(), changed.status(), changed.output()));
    }
  }

  private void add(End end) {
    if (!open.remove(end.instance())) {
      return;
    }
    waits.remove(end.instance(), this);
    ends.add(end);
    if (open.isEmpty()) {
      answer();
    } else if (ends.size() == 1) {
      answerAfter(LINGER_MILLIS);
    }
  }

  private void answerAfter(long millis) {
    if (!closed) {
      timers.add(call.vertx().setTimer(millis, _ -> answer()));
    }
  }

  private void answer() {
    if (closed) {
      return;
    }
    close();
    JsonText out = new JsonText(4096).object().name("outputs").list();
    for (End end : ends) {
      if (end.shown()) {
        out.object().name("workflow_instance_id").id(end.instance());
        out.name("output").raw(end.output()).endObject();
      }
    }
    out.endList().name("open").ids(List.copyOf(open)).endObject();
    HttpResponses.json(call.request(), 200, out);
  }

  private void close() {
    closed = true;
    timers.forEach(call.vertx()::cancelTimer);
    open.forEach(id -> waits.remove(id, this));
  }
}
