package io.distric.erasure.copies;

import io.distric.facts.Forget;
import java.util.Set;
import java.util.UUID;

/**
 * The data that an erasure has found in the partitions.
 *
 * @param businessKeys those of the instances
 */
public record Erased(Set<UUID> instances, Set<Forget.Message> messages, Set<String> businessKeys) {

  public static final Erased NOTHING = new Erased(Set.of(), Set.of(), Set.of());

  public Erased {
    instances = Set.copyOf(instances);
    messages = Set.copyOf(messages);
    businessKeys = Set.copyOf(businessKeys);
  }
}
