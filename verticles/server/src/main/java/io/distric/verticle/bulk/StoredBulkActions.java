package io.distric.verticle.bulk;

import io.distric.command.Command;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Mentions;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * The stored bulk actions of a namespace, as other subjects see them.
 *
 * @param values the values of the first partition
 */
public record StoredBulkActions(SortedMap<String, byte[]> values) {

  public boolean contains(String id) {
    return BulkOrder.find(values, id).isPresent();
  }

  /** Returns the commands that erase the mentioned values in ended actions. */
  public List<Command> commandsToErase(Mentions mentions, CopyReport report) {
    List<Command> all = new ArrayList<>();
    for (BulkOrder order : BulkOrder.all(values)) {
      BulkProgress progress = order.progress(values);
      Mentions sought = mentions.inTextFrom(order.createdAt());
      String body = BulkValues.erased(order.body(), sought);
      boolean inProgress = progress.erase(sought);
      if (body.equals(order.body()) && !inProgress) {
        continue;
      }
      if (progress.state() == BulkState.RUNNING) {
        report.leave(
            "a value in bulk action %s, which still runs; erase again after its end"
                .formatted(order.id()));
        continue;
      }
      report.count("bulk_actions", 1);
      all.add(new Command.SetValue(order.key(), order.withBody(body).toBytes(), null));
      all.add(new Command.SetValue(order.progressKey(), progress.toBytes(), null));
    }
    return all;
  }
}
