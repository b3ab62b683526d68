package io.distric.verticle.route;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.workflow.InstanceQueries;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Workflow instances in memory. The cursor is the number of instances before it. */
final class FakeQueries implements InstanceQueries {

  final List<InstanceRecord> instances = new CopyOnWriteArrayList<>();

  volatile String missing = "";

  volatile Runnable beforeFind = () -> {};

  @Override
  public String missing() {
    return missing;
  }

  @Override
  public Optional<InstanceRecord> find(UUID instance) {
    beforeFind.run();
    return instances.stream().filter(candidate -> candidate.id().equals(instance)).findFirst();
  }

  @Override
  public Page list(InstanceFilter filter, String cursor, int limit) {
    int from = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
    List<InstanceRecord> passing = instances.stream().filter(filter::matches).toList();
    int to = Math.min(passing.size(), from + limit);
    return new Page(
        passing.subList(Math.min(from, to), to),
        IntStream.rangeClosed(Math.min(from, to) + 1, to).mapToObj(Integer::toString).toList(),
        to < passing.size() ? Integer.toString(to) : "");
  }
}
