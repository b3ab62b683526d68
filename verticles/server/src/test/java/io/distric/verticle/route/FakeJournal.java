package io.distric.verticle.route;

import io.distric.api.InstanceRecord;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;

/** A journal in memory. */
public final class FakeJournal implements EventJournal {

  private final ConcurrentSkipListMap<Long, EventBatch> batches = new ConcurrentSkipListMap<>();
  private volatile Gap gap = new Gap(0, 0);
  private volatile CountDownLatch gate = new CountDownLatch(0);

  @Override
  public void append(EventBatch batch, List<InstanceRecord> finished) {
    batches.put(batch.index(), batch);
  }

  /** Deletes events before an index. */
  public void retainFrom(long index) {
    batches.headMap(index).clear();
  }

  @Override
  public void restored(long index) {
    gap = new Gap(lastIndex() + 1, index);
  }

  @Override
  public long lastIndex() {
    return batches.isEmpty() ? 0 : batches.lastKey();
  }

  @Override
  public long firstIndex() {
    return batches.isEmpty() ? 0 : batches.firstKey();
  }

  @Override
  public void sync() {}

  /** Blocks readers until {@link #letRead}. */
  public void holdReaders() {
    gate = new CountDownLatch(1);
  }

  public void letRead() {
    gate.countDown();
  }

  @Override
  public List<EventBatch> read(long index, int eventsMax) throws IOException {
    try {
      gate.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
    if (index >= gap.from() && index <= gap.to()) {
      throw new GapException(index, gap.to() + 1);
    }
    List<EventBatch> page = new ArrayList<>();
    int events = 0;
    for (EventBatch batch : batches.tailMap(index).values()) {
      if (index < gap.from() && batch.index() > gap.to()) {
        break;
      }
      page.add(batch);
      events += batch.events().size();
      if (events >= eventsMax) {
        break;
      }
    }
    return page;
  }

  @Override
  public void close() {}
}
