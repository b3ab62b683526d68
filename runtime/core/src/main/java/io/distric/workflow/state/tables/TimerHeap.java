package io.distric.workflow.state.tables;

import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.instance.Timed;
import java.util.Arrays;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A binary heap of the open instances, sorted by the time of their first timer and then by id. Each
 * instance stores its position in the heap. Confined to the apply thread.
 *
 * <p>Timers usually move to a later time, because the next task has a later time-out. To avoid
 * sorting each time, the heap updates such an instance only when it reaches the top.
 */
public final class TimerHeap {

  private static final int CAPACITY_MIN = 64;

  private final InstanceTable instances;
  private @Nullable Timed[] heap = new Timed[CAPACITY_MIN];
  private int size;

  public TimerHeap(InstanceTable instances) {
    this.instances = instances;
  }

  /** Sets the time of an instance's first timer. */
  public void set(InstanceHeader instance, long due) {
    if (instance.timerSlot < 0) {
      if (due != Long.MAX_VALUE) {
        instance.timerKey = due;
        insert(instance);
      }
      return;
    }
    if (due < instance.timerKey) {
      instance.timerKey = due;
      siftUp(instance.timerSlot);
    }
  }

  /** Adds an instance on disk if it has a timer. */
  public void add(StoredInstance instance) {
    if (instance.timerKey != Long.MAX_VALUE) {
      insert(instance);
    }
  }

  @SuppressWarnings("ReferenceEquality") // the heap has this very object
  public void remove(Timed instance) {
    int slot = slot(instance);
    if (slot < 0) {
      return;
    }
    setSlot(instance, -1);
    Timed last = at(--size);
    heap[size] = null;
    if (last != instance) {
      place(last, slot);
      siftDown(slot);
      siftUp(slot(last));
    }
  }

  /** Returns the time of the first timer, or {@link Long#MAX_VALUE} if there is none. */
  public long next() {
    while (size > 0) {
      if (!(at(0) instanceof InstanceHeader top)) {
        return key(at(0));
      }
      InstanceState state = instances.inHeap(top.high, top.low);
      long due = state == null ? Long.MAX_VALUE : state.due();
      if (due == top.timerKey) {
        return due;
      }
      if (due == Long.MAX_VALUE) {
        remove(top);
      } else {
        top.timerKey = due;
        siftDown(0);
      }
    }
    return Long.MAX_VALUE;
  }

  /** Returns the id of the instance with the first timer if that is due at a time, else null. */
  public @Nullable UUID due(long now) {
    return next() > now || size == 0 ? null : new UUID(high(at(0)), low(at(0)));
  }

  /** Returns the instances that can have a timer until a time, in no order. Reads no disk. */
  public Stream<UUID> candidates(long time) {
    return IntStream.range(0, size)
        .mapToObj(this::at)
        .filter(it -> key(it) <= time)
        .map(it -> new UUID(high(it), low(it)));
  }

  private void insert(Timed instance) {
    if (size == heap.length) {
      heap = Arrays.copyOf(heap, size * 2);
    }
    place(instance, size++);
    siftUp(size - 1);
  }

  private void siftUp(int from) {
    int slot = from;
    Timed moving = at(slot);
    while (slot > 0) {
      Timed parent = at((slot - 1) >>> 1);
      if (!before(moving, parent)) {
        break;
      }
      place(parent, slot);
      slot = (slot - 1) >>> 1;
    }
    place(moving, slot);
  }

  private void siftDown(int from) {
    int slot = from;
    Timed moving = at(slot);
    while (2 * slot + 1 < size) {
      int child = 2 * slot + 1;
      if (child + 1 < size && before(at(child + 1), at(child))) {
        child++;
      }
      if (!before(at(child), moving)) {
        break;
      }
      place(at(child), slot);
      slot = child;
    }
    place(moving, slot);
  }

  private void place(Timed instance, int slot) {
    heap[slot] = instance;
    setSlot(instance, slot);
  }

  private Timed at(int slot) {
    Timed instance = heap[slot];
    if (instance == null) {
      throw new IllegalStateException(
          "internal error: position " + slot + " of " + size + " timers is empty");
    }
    return instance;
  }

  private static boolean before(Timed one, Timed other) {
    if (key(one) != key(other)) {
      return key(one) < key(other);
    }
    int high = Long.compare(high(one), high(other));
    return high < 0 || (high == 0 && low(one) < low(other));
  }

  private static long key(Timed timed) {
    return timed instanceof InstanceHeader header
        ? header.timerKey
        : ((StoredInstance) timed).timerKey;
  }

  private static long high(Timed timed) {
    return timed instanceof InstanceHeader header ? header.high : ((StoredInstance) timed).high;
  }

  private static long low(Timed timed) {
    return timed instanceof InstanceHeader header ? header.low : ((StoredInstance) timed).low;
  }

  private static int slot(Timed timed) {
    return timed instanceof InstanceHeader header
        ? header.timerSlot
        : ((StoredInstance) timed).timerSlot;
  }

  private static void setSlot(Timed timed, int slot) {
    if (timed instanceof InstanceHeader header) {
      header.timerSlot = slot;
    } else {
      ((StoredInstance) timed).timerSlot = slot;
    }
  }
}
