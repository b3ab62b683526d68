package io.distric.erasure.copies;

import io.distric.erasure.FoundIds;
import io.distric.facts.Forget;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The data that an erasure has found in the partitions.
 *
 * @param businessKeys those of the instances
 * @param earlier for a restore: the ids that it has found in the original cluster. The backup can
 *     have copies of data that its partitions lack
 */
public record Erased(
    Set<UUID> instances, Set<Forget.Message> messages, Set<String> businessKeys, FoundIds earlier) {

  public static final Erased NOTHING = new Erased(Set.of(), Set.of(), Set.of());

  public Erased {
    instances = Set.copyOf(instances);
    messages = Set.copyOf(messages);
    businessKeys = Set.copyOf(businessKeys);
  }

  /** Describes the data of a running cluster. */
  public Erased(Set<UUID> instances, Set<Forget.Message> messages, Set<String> businessKeys) {
    this(instances, messages, businessKeys, FoundIds.NONE);
  }

  /** Returns a copy that also has the ids that the erasure has found earlier. */
  public Erased with(FoundIds found) {
    return new Erased(instances, messages, businessKeys, found);
  }

  boolean hasMessage(Forget.Message message) {
    return messages.contains(message)
        || earlier.has(FoundIds.Kind.MESSAGE, List.of(message.client(), message.id()));
  }
}
