package io.distric.verticle.workers;

import io.distric.api.AttemptLogs;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.command.LogLines;
import io.distric.protocol.AttemptId;
import io.distric.protocol.LiveLogQuestion;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.running.RunningNamespace;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Adds the lines of running attempts to an instance. Thread-safe; blocks. */
public record LiveLogReader(RunningNamespace namespace) {

  private static final long WAIT_MILLIS = 500;

  /**
   * Returns an instance with the lines that the leader of its partition has. If the leader does not
   * answer, the instance is unchanged.
   *
   * @param wanted selects the tasks
   */
  public InstanceRecord addTo(InstanceRecord instance, Predicate<TaskRecord> wanted) {
    List<TaskRecord> running =
        instance.tasks().stream().filter(LiveLogReader::runs).filter(wanted).toList();
    OptionalInt partition =
        running.isEmpty() ? OptionalInt.empty() : namespace.queries.partition(instance.id());
    if (partition.isEmpty()) {
      return instance;
    }
    List<LogLines> live = ask(partition.getAsInt(), running);
    AttemptLogs logs = AttemptLogs.of(instance);
    for (int i = 0; i < live.size(); i++) {
      TaskRecord task = running.get(i);
      logs = logs.with(new AttemptLogs.Entry(task.step(), task.attempt(), live.get(i)));
    }
    return instance.with(logs.limited(_ -> true).addTo(instance.fields()));
  }

  private static boolean runs(TaskRecord task) {
    return task.status() == Status.RUNNING && task.worker() != null;
  }

  private List<LogLines> ask(int partition, List<TaskRecord> tasks) {
    String leader = namespace.replicas.group(Partitions.group(partition)).status().leader();
    List<AttemptId> attempts =
        tasks.stream().map(task -> new AttemptId(task.id(), task.attempt())).toList();
    return namespace
        .coordinators()
        .send()
        .apply(leader, LiveLogQuestion.of(partition, attempts))
        .orTimeout(WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(LiveLogQuestion::logs)
        .exceptionally(silent -> List.of())
        .join();
  }
}
