package io.distric.source.mqtt;

import io.distric.api.ProblemCode;
import io.distric.command.RefusedRecord;
import io.distric.source.SourceNode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Opens connections, and subscribes only if the session in the broker may lack the subscription. A
 * broker answers each subscription with all retained messages. They can fill its queue for the
 * client, and the broker then drops new messages.
 *
 * <p>A session can lack the subscription if the connection that created it has ended early. So the
 * cluster stores a mark that is odd during each attempt, and even when the subscription is certain.
 *
 * <p>Mosquitto restores a session without its shared subscriptions. These get no retained messages,
 * so each connection subscribes to them.
 *
 * @param part name under which the node stores the state of the subscription
 */
record MqttSession(SourceNode node, String part, String filter) {

  private static final String MARK = "session";

  /** A broker sends the messages that it has stored directly after a new connection. */
  private static final long STORED_MESSAGES_MILLIS = 1000;

  /**
   * Returns when the connection is open and has the subscription.
   *
   * @throws IOException if that fails; the message is for the operator
   */
  void open(MqttConnection connection) throws IOException, InterruptedException {
    long position = node.position(part);
    long mark = node.mark(part, MARK);
    // Older releases store no mark. They store a position after they have subscribed.
    boolean isCertain = mark < 0 ? position >= 0 : mark % 2 == 0;
    long attempt = Math.max(mark, 0) | 1;
    if (attempt > mark) {
      await(node.raiseMark(part, MARK, attempt), part);
    }
    boolean hasSession;
    try {
      hasSession = connection.open();
    } catch (IOException failed) {
      if (isCertain && MqttFaults.isBeforeSession(failed)) {
        await(node.raiseMark(part, MARK, attempt + 1), part);
      }
      throw failed;
    }
    if (!hasSession && (position >= 0 || mark > 1)) {
      reportLoss(Math.max(0, position));
    }
    // A message proves that the session has the subscription.
    if (!hasSession
        || filter.startsWith("$share/")
        || !(isCertain || connection.receivesWithin(STORED_MESSAGES_MILLIS))) {
      connection.subscribe();
    }
    await(node.raiseMark(part, MARK, attempt + 1), part);
  }

  /** Adds to the refused records that the broker has deleted the session with its messages. */
  private void reportLoss(long position) throws IOException, InterruptedException {
    String detail =
        "the broker has deleted the session of this subscription, with all messages since the last"
            + " connection; configure the broker to keep sessions for longer than any outage";
    RefusedRecord loss =
        new RefusedRecord(part, position, 0, ProblemCode.RECORDS_DELETED.code(), detail);
    await(node.advance(part, position, List.of(loss)), part);
  }

  /**
   * Waits until the cluster has stored a change of a subscription.
   *
   * @throws IOException if it cannot; the message is for the operator
   */
  static void await(CompletableFuture<Void> storing, String part)
      throws IOException, InterruptedException {
    try {
      storing.get();
    } catch (ExecutionException failed) {
      throw new IOException(
          "the cluster cannot store the state of subscription '%s': %s. The node tries again"
              .formatted(part, failed.getCause()),
          failed);
    }
  }
}
