package io.distric.facts;

import io.distric.facts.FactsOutcome.FillRefused;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/**
 * The numbers of the messages of a fill. Messages that fail the window's {@code on} or {@code
 * where} are not among the counted ones, the too new ones, or those without a key.
 *
 * @param counted messages that entered the fill
 * @param tooNew messages from the time since the window began to count
 * @param withoutKey messages that had no key
 * @param invalid messages that violated their schema
 * @param sent all messages
 * @param stored messages with a time of receipt
 */
public record FillCounts(
    long counted, long tooNew, long withoutKey, long invalid, long sent, long stored) {

  static final FillCounts NONE = new FillCounts(0, 0, 0, 0, 0, 0);

  FillCounts plus(WindowCommand.FillPart part, int countedOfPart) {
    return new FillCounts(
        counted + countedOfPart,
        tooNew + part.messages().size() - countedOfPart,
        withoutKey + part.sent().withoutKey(),
        invalid + part.sent().invalid(),
        sent + part.sent().all(),
        stored + part.sent().stored());
  }

  /**
   * Returns why a fill with these numbers must not be finished. Stored messages of which none
   * enters the window are accepted as its first fill, because they show that the window lacks
   * nothing.
   *
   * @param replaces whether the window has an earlier fill
   */
  Optional<FillRefused> refusal(boolean replaces) {
    if (invalid == sent) {
      return Optional.of(sent == 0 ? FillRefused.EMPTY : FillRefused.ALL_INVALID);
    }
    return counted == 0 && (replaces || stored < sent)
        ? Optional.of(FillRefused.NONE_COUNTED)
        : Optional.empty();
  }

  void write(DataOutput out) throws IOException {
    out.writeLong(counted);
    out.writeLong(tooNew);
    out.writeLong(withoutKey);
    out.writeLong(invalid);
    out.writeLong(sent);
    out.writeLong(stored);
  }

  static FillCounts read(DataInput in) throws IOException {
    return new FillCounts(
        in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
  }
}
