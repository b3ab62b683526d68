package io.distric.verticle.bulk;

import io.distric.command.Command;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Mentions;
import io.distric.erasure.copies.StoredInstances;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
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

  /** Returns the ids of the actions that concern erased data. */
  public Set<String> concernedBy(Mentions mentions, StoredInstances stored) throws IOException {
    Set<String> ids = new HashSet<>();
    for (BulkOrder order : BulkOrder.all(values)) {
      List<UUID> first = order.progress(values).first();
      List<UUID> others =
          first.stream().filter(it -> !mentions.hasInstance(it.toString())).toList();
      if (mentions.hasBulkAction(order.id())
          || BulkValues.names(order.body(), mentions.inTextFrom(order.createdAt()))
          || (others.size() < first.size() && !stored.hasAny(others))) {
        ids.add(order.id());
      }
    }
    return ids;
  }

  /** Returns the instances that link an action to a customer; none if it is not stored. */
  public List<UUID> firstInstances(String id) {
    return BulkOrder.find(values, id).map(it -> it.progress(values).first()).orElse(List.of());
  }

  /** Returns those of some actions that have values in the audit log. */
  public Set<String> withAuditedValues(Set<String> ids) {
    return ids.stream()
        .filter(
            id ->
                BulkOrder.find(values, id)
                    .filter(it -> BulkValues.hasAudited(it.body()))
                    .isPresent())
        .collect(Collectors.toSet());
  }

  /**
   * Returns the commands that erase the values of actions in a running cluster. A running action
   * needs its values, so it loses them at its end.
   *
   * @param concerned the result of {@link #concernedBy}
   */
  public List<Command> commandsToErase(
      Mentions mentions, Set<String> concerned, CopyReport report) {
    List<Command> all = new ArrayList<>();
    for (Change change : changes(mentions, concerned)) {
      String id = change.order.id();
      if (!change.runs()) {
        all.addAll(change.commands(report));
      } else if (change.erases()) {
        all.add(new Command.SetValue(BulkOrder.eraseKey(id), new byte[0], null));
        report.leave(
            "the values of bulk action %1$s until its end, which erases them; see 'distric bulk stop %1$s'"
                .formatted(id));
      }
    }
    return all;
  }

  /**
   * Does the same as {@link #commandsToErase} for a restore. It stops the running actions that lose
   * values, so that no restored file has these.
   *
   * @param stopped gets the ids of these actions
   */
  public List<Command> commandsForRestore(
      Mentions mentions, Set<String> concerned, Consumer<String> stopped) {
    List<Command> all = new ArrayList<>();
    for (Change change : changes(mentions, concerned)) {
      BulkOrder order = change.order;
      if (change.runs()
          && !change.body.equals(order.body())
          && !values.containsKey(order.stopKey())) {
        all.add(
            new Command.SetValue(
                order.stopKey(), "restore".getBytes(StandardCharsets.UTF_8), null));
        stopped.accept(order.id());
      }
      all.addAll(change.commands(new CopyReport()));
    }
    return all;
  }

  private List<Change> changes(Mentions mentions, Set<String> concerned) {
    List<Change> all = new ArrayList<>();
    for (BulkOrder order : BulkOrder.all(values)) {
      BulkProgress progress = order.progress(values);
      boolean whole = concerned.contains(order.id());
      boolean inProgress = progress.erase(mentions.inTextFrom(order.createdAt()), whole);
      all.add(
          new Change(
              order, whole ? BulkValues.erased(order.body()) : order.body(), progress, inProgress));
    }
    return all;
  }

  /**
   * An action with its body and its progress after an erasure.
   *
   * @param inProgress whether the progress has lost values
   */
  private record Change(BulkOrder order, String body, BulkProgress progress, boolean inProgress) {

    boolean runs() {
      return progress.state() == BulkState.RUNNING;
    }

    boolean erases() {
      return inProgress || !body.equals(order.body());
    }

    /** Each ended action also loses a payload that it has kept from an older engine level. */
    List<Command> commands(CopyReport report) {
      report.count("bulk_actions", erases() ? 1 : 0);
      List<Command> all =
          new ArrayList<>(order.changesTo(runs() ? body : BulkValues.ended(order.id(), body)));
      if (inProgress) {
        all.add(new Command.SetValue(order.progressKey(), progress.toBytes(), null));
      }
      return all;
    }
  }
}
