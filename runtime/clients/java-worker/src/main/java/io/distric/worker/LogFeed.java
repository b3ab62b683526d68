package io.distric.worker;

import io.distric.grpc.v1.LiveLog;
import io.distric.grpc.v1.LiveLogs;
import io.distric.grpc.v1.Log;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the lines of running attempts that their leader does not have yet. Confined to the loop.
 */
final class LogFeed {

  /**
   * A leader on a stream. A new audience needs all lines again.
   *
   * @param leadership changes with the leader of the partition
   */
  record Audience(StreamUsage stream, long leadership) {}

  /** The audience has got this number of lines, including the dropped ones. */
  private record Progress(Audience audience, int lines) {}

  /** The attempt that was served last is at the end. */
  private final Map<Attempt, Progress> sent = new LinkedHashMap<>();

  /** Forgets all other attempts. */
  void retain(Collection<Attempt> running) {
    sent.keySet().retainAll(Set.copyOf(running));
  }

  /**
   * Returns the next messages for one stream, and counts their lines as sent.
   *
   * @param audiences by the number of each partition that the stream serves
   * @param bytesMax no attempt is added beyond this size; the others are first in the next call
   */
  List<LiveLogs> next(Collection<Attempt> running, Map<Integer, Audience> audiences, int bytesMax) {
    List<Attempt> turns = new ArrayList<>(running);
    turns.removeIf(sent::containsKey);
    turns.addAll(sent.keySet());
    Map<Integer, LiveLogs.Builder> messages = new TreeMap<>();
    int bytes = 0;
    for (Attempt attempt : turns) {
      Audience audience = audiences.get(attempt.partition());
      Optional<LiveLog> news =
          audience == null || bytes >= bytesMax ? Optional.empty() : take(attempt, audience);
      if (news.isPresent()) {
        bytes += news.get().getSerializedSize();
        messages
            .computeIfAbsent(attempt.partition(), it -> LiveLogs.newBuilder().setPartition(it))
            .addAttempts(news.get());
      }
    }
    return messages.values().stream().map(LiveLogs.Builder::build).toList();
  }

  private Optional<LiveLog> take(Attempt attempt, Audience audience) {
    Progress progress = sent.get(attempt);
    int known = progress != null && progress.audience().equals(audience) ? progress.lines() : 0;
    Optional<Log> news = attempt.log().linesAfter(known);
    if (news.isEmpty()) {
      return Optional.empty();
    }
    sent.remove(attempt);
    sent.put(attempt, new Progress(audience, AttemptLog.count(news.get())));
    return Optional.of(
        LiveLog.newBuilder()
            .setTask(attempt.id().task())
            .setAttempt(attempt.attempt())
            .setLog(news.get())
            .build());
  }
}
