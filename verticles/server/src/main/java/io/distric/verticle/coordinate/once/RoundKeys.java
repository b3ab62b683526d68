package io.distric.verticle.coordinate.once;

import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.partition.OtherPartitions;
import io.distric.partition.OtherPartitions.Start;
import io.distric.workflow.outcome.Applied.KeyQuestion;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of one round, and where they come from.
 *
 * @param starts those of each batch
 */
record RoundKeys(
    List<WaitingBatch> batches, List<List<Start>> starts, List<KeyQuestion> questions) {

  /** Computes the keys. Blocks, and throws if the own partition cannot be read. */
  static RoundKeys of(
      List<WaitingBatch> batches,
      List<KeyQuestion> questions,
      OtherPartitions partitions,
      CatalogReference catalogs) {
    List<List<Start>> starts = new ArrayList<>();
    for (WaitingBatch it : batches) {
      starts.add(
          it.mayHaveKeys()
              ? partitions
                  .starts(it.batch().messages(), run -> it.definition(run, catalogs))
                  .orElseThrow(() -> new IllegalStateException("the partition replays its log"))
              : List.of());
    }
    return new RoundKeys(batches, starts, questions);
  }

  List<SoughtKey> all() {
    return Stream.concat(
            starts.stream().flatMap(List::stream).map(Start::key),
            questions.stream().map(RoundKeys::sought))
        .toList();
  }

  private static SoughtKey sought(KeyQuestion asked) {
    return new SoughtKey(asked.workflow(), asked.key(), asked.standard(), null);
  }

  /**
   * Passes the batches on, and returns the answers for the detached steps.
   *
   * @param marks one for each of {@link #all}
   */
  List<Command> pass(List<String> marks) {
    int next = 0;
    for (int i = 0; i < batches.size(); i++) {
      List<Start> own = starts.get(i);
      batches.get(i).pass(own, marks.subList(next, next + own.size()));
      next += own.size();
    }
    List<Command> answers = new ArrayList<>();
    for (KeyQuestion asked : questions) {
      String mark = marks.get(next++);
      if (!mark.equals(UsedKey.UNKNOWN)) {
        long key = sought(asked).hash();
        answers.add(new Command.ResumeDetached(asked.instance(), asked.ordinal(), key, mark));
      }
    }
    return answers;
  }
}
