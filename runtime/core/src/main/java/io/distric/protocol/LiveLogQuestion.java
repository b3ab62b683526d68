package io.distric.protocol;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.LogLines;
import java.util.List;
import java.util.function.Function;

/** The {@link Question} for the lines of running attempts, which only their leader has. */
public final class LiveLogQuestion {

  private static final int ATTEMPT_BYTES_MIN = 17;

  private LiveLogQuestion() {}

  /** Returns the topic of the questions for a partition. */
  public static String topic(int partition) {
    return "live-logs-" + partition;
  }

  /** Returns the question for some attempts of a partition. */
  public static Question of(int partition, List<AttemptId> attempts) {
    WireWriter out = new WireWriter(64);
    out.varint(attempts.size());
    for (AttemptId attempt : attempts) {
      out.uuid(attempt.task());
      out.varint(attempt.attempt());
    }
    return new Question(topic(partition), out.toByteArray());
  }

  /** Returns the answer to the body of a question. */
  public static byte[] answer(byte[] body, Function<AttemptId, LogLines> logs) {
    WireReader in = new WireReader(body);
    List<AttemptId> attempts =
        in.list(
            ATTEMPT_BYTES_MIN, () -> new AttemptId(in.uuid(), in.varintIn(0, Integer.MAX_VALUE)));
    WireWriter out = new WireWriter(64);
    out.varint(attempts.size());
    attempts.forEach(attempt -> out.bytes(logs.apply(attempt).toByteArray()));
    return out.toByteArray();
  }

  /** Returns the logs in an answer, in the order of the attempts in the question. */
  public static List<LogLines> logs(byte[] answer) {
    WireReader in = new WireReader(answer);
    return in.list(1, () -> LogLines.of(in.bytes()));
  }
}
