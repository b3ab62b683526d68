package io.distric.verticle.coordinate.once;

import io.distric.catalog.CatalogReference;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.Entry;
import io.distric.partition.OtherPartitions.Start;
import io.distric.protocol.EvaluatedBatch;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A batch that waits for the look-up of its own keys, or behind another batch.
 *
 * @param then gets the batch with its marks, and the positions of the messages to refuse
 */
record WaitingBatch(
    EvaluatedBatch batch, boolean mayHaveKeys, BiConsumer<EvaluatedBatch, Set<Integer>> then) {

  /** Finds the definition of a run outside the partition. */
  Optional<Entry.Definition> definition(Run run, CatalogReference catalogs) {
    List<Entry.Definition> sent =
        batch.relayed() == null ? List.of() : batch.relayed().definitions();
    return Optional.ofNullable(catalogs.get().definition(run.workflow(), run.version()))
        .or(
            () ->
                sent.stream()
                    .filter(it -> it.workflow().equals(run.workflow()))
                    .filter(it -> it.version() == run.version())
                    .findFirst());
  }

  /** Passes the batch on, with a mark for each start. */
  void pass(List<Start> starts, List<String> marks) {
    List<AcceptMessage> messages = new ArrayList<>(batch.messages());
    Set<Integer> undecided = new HashSet<>();
    for (int i = 0; i < starts.size(); i++) {
      int position = starts.get(i).message();
      String mark = marks.get(i);
      if (mark.equals(UsedKey.UNKNOWN)) {
        undecided.add(position);
      } else if (!mark.isEmpty()) {
        messages.set(position, UsedKey.mark(messages.get(position), starts.get(i).run(), mark));
      }
    }
    then.accept(batch.withMessages(messages), undecided);
  }

  /** Passes the batch on, without knowing which of its starts have keys. */
  void refuseStarts() {
    List<AcceptMessage> all = batch.messages();
    IntStream starts =
        IntStream.range(0, mayHaveKeys ? all.size() : 0)
            .filter(position -> !all.get(position).runs().isEmpty());
    then.accept(batch, starts.boxed().collect(Collectors.toSet()));
  }
}
