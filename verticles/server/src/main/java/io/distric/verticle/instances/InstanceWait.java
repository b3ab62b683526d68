package io.distric.verticle.instances;

import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.InstanceWaits;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * A request that reads an instance when it has ended, or when a time has passed. It takes no thread
 * while it waits. Confined to the event loop of the request.
 */
final class InstanceWait {

  private final Call call;
  private final UUID instance;
  private final Read read;
  private final BlockingReads reads;
  private final InstanceWaits<UUID> waits;
  private final InstanceWaits.Listener wake = _ -> readAgain();

  private boolean reading = true;

  /** Whether the instance may have ended, or the time has passed, after the current read began. */
  private boolean outdated;

  private boolean timedOut;

  /** Reads the instance. */
  interface Read {
    /** Returns the answer to the request. For an open instance, it is empty unless asked for. */
    Optional<JsonText> answer(boolean alsoIfOpen) throws IOException;
  }

  /**
   * Creates the wait.
   *
   * @param read reads the instance; blocks
   */
  InstanceWait(
      Call call, UUID instance, Read read, BlockingReads reads, InstanceWaits<UUID> waits) {
    this.call = call;
    this.instance = instance;
    this.read = read;
    this.reads = reads;
    this.waits = waits;
  }

  void begin(long timeoutMillis) {
    // Listens first, so that an end between the read and the wait is not missed.
    waits.add(instance, wake);
    long timer = call.vertx().setTimer(timeoutMillis, _ -> onTimeout());
    call.onEnd(
        () -> {
          call.vertx().cancelTimer(timer);
          waits.remove(instance, wake);
        });
    reads.run(call, () -> read.answer(false), this::onRead);
  }

  private void onTimeout() {
    timedOut = true;
    waits.remove(instance, wake);
    readAgain();
  }

  private void readAgain() {
    outdated = reading;
    if (!reading) {
      reading = true;
      boolean last = timedOut;
      reads.queue(call, () -> read.answer(last), this::onRead);
    }
  }

  private void onRead(Optional<JsonText> answer) {
    if (answer.isPresent()) {
      HttpResponses.json(call.request(), 200, answer.get());
      return;
    }
    reading = false;
    if (outdated) {
      readAgain();
    }
  }
}
