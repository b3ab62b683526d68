package io.distric.workflow.state.messages;

import io.distric.command.Command;
import io.distric.command.Spellings;
import io.distric.command.TaggedFields;
import io.distric.message.PartitionFields;
import io.distric.message.PartitionSlots;
import org.jspecify.annotations.Nullable;

/**
 * The partition of an instance in a namespace with {@link PartitionFields}. The instance stores it
 * in place of the value that has selected it, which can be personal data.
 *
 * @param count number of all partitions
 */
public record HomePartition(int number, int count) {

  /** Returns the partition that a key selects. All spellings of a number select the same one. */
  public static HomePartition ofKey(String key, int count) {
    return new HomePartition(new PartitionSlots(count).partition(Spellings.ofNumber(key)), count);
  }

  /** Reads the partition of an instance; null if its namespace has no such fields. */
  public static @Nullable HomePartition of(TaggedFields fields) {
    String text = fields.text(TaggedFields.Field.HOME_PARTITION);
    if (text == null) {
      return null;
    }
    String[] numbers = text.split("/", 2);
    return new HomePartition(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }

  public boolean isSelectedBy(String key) {
    return equals(ofKey(key, count));
  }

  /** Returns a message whose instances store this partition. */
  public Command.AcceptMessage addTo(Command.AcceptMessage message) {
    return new Command.AcceptMessage(
        message.client(),
        message.messageId(),
        message.bodyHash(),
        message.key(),
        message.type(),
        message.receivedAt(),
        message.catalogVersion(),
        message.matched(),
        message.payload(),
        message.changes(),
        message.runs(),
        message.emits(),
        message.fields().with(TaggedFields.Field.HOME_PARTITION, number + "/" + count));
  }
}
