package io.distric.verticle.instances;

import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.InstanceWaits;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * A request that reads an instance when it has ended, or when a time has passed. It takes no thread
 * while it waits. Confined to the event loop of the request.
 */
final class InstanceWait {

  private final Call call;
  private final UUID instance;
  private final Callable<State> read;
  private final BlockingReads reads;
  private final InstanceWaits<UUID> waits;
  private final Runnable wake = this::readAgain;

  private boolean reading = true;

  /** Whether the instance may have ended after the current read began. */
  private boolean outdated;

  private boolean timedOut;

  /** The answer to the request, and whether the instance has ended. */
  record State(JsonText json, boolean ended) {}

  /**
   * Creates the wait.
   *
   * @param read reads the instance; blocks
   */
  InstanceWait(
      Call call,
      UUID instance,
      Callable<State> read,
      BlockingReads reads,
      InstanceWaits<UUID> waits) {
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
    reads.run(call, read, this::onRead);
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
      reads.queue(call, read, this::onRead);
    }
  }

  private void onRead(State state) {
    if (state.ended() || timedOut) {
      HttpResponses.json(call.request(), 200, state.json());
      return;
    }
    reading = false;
    if (outdated) {
      readAgain();
    }
  }
}
