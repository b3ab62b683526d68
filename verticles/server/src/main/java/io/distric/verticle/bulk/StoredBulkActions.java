package io.distric.verticle.bulk;

import io.distric.command.Command;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Mentions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The stored bulk actions of a namespace, as other subjects see them.
 *
 * @param values the values of the first partition
 */
public record StoredBulkActions(SortedMap<String, byte[]> values) {

  public boolean contains(String id) {
    return BulkOrder.find(values, id).isPresent();
  }

  /** Returns the ids of the actions that concern erased data, and have values in the audit log. */
  public Set<String> concernedBy(Mentions mentions) {
    return BulkOrder.all(values).stream()
        .filter(it -> BulkValues.hasAudited(it.body()))
        .filter(it -> isNamed(it, mentions) || it.progress(values).hasSelectedOnly(mentions))
        .map(BulkOrder::id)
        .collect(Collectors.toSet());
  }

  private static boolean isNamed(BulkOrder order, Mentions mentions) {
    return BulkValues.names(order.body(), mentions.inTextFrom(order.createdAt()));
  }

  /**
   * Returns the commands that erase the values of the ended actions that concern erased data.
   *
   * @param dropsPayloads whether the other ended actions lose the payloads that they have kept from
   *     an older engine level
   */
  public List<Command> commandsToErase(
      Mentions mentions, boolean dropsPayloads, CopyReport report) {
    List<Command> all = new ArrayList<>();
    for (BulkOrder order : BulkOrder.all(values)) {
      BulkProgress progress = order.progress(values);
      boolean named = isNamed(order, mentions);
      boolean concerned = named || progress.hasSelectedOnly(mentions);
      String body = concerned ? BulkValues.erased(order.body()) : order.body();
      boolean inProgress = progress.erase(mentions.inTextFrom(order.createdAt()), concerned);
      boolean erases = inProgress || !body.equals(order.body());
      if (progress.state() == BulkState.RUNNING) {
        if (erases) {
          String why =
              concerned && !named
                  ? " and has selected only erased instances"
                  : "; erase again after its end";
          report.leave("a value in bulk action %s, which still runs%s".formatted(order.id(), why));
        }
        continue;
      }
      report.count("bulk_actions", erases ? 1 : 0);
      all.addAll(order.changesTo(dropsPayloads ? BulkValues.ended(order.id(), body) : body));
      if (inProgress) {
        all.add(new Command.SetValue(order.progressKey(), progress.toBytes(), null));
      }
    }
    return all;
  }
}
