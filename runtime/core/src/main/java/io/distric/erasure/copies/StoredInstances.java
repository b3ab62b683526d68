package io.distric.erasure.copies;

import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** Says which instances have neither expired nor been erased. Its method can block. */
@FunctionalInterface
public interface StoredInstances {

  /** Returns whether one of some instances is stored. */
  boolean hasAny(List<UUID> ids) throws IOException;

  /** Looks in the state and in the history. */
  static StoredInstances of(InstanceQueries queries) {
    return ids -> {
      for (UUID id : ids) {
        if (queries.deadLetterPartition(id).isPresent() || queries.find(id).isPresent()) {
          return true;
        }
      }
      return false;
    };
  }
}
