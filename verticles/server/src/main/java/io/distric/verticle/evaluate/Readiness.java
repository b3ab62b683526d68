package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogReference;
import io.distric.partition.PartitionChoice;
import org.jspecify.annotations.Nullable;

/** Whether a node has its catalog. Without it, messages would be answered as unmatched. */
public enum Readiness {
  READY(null),
  /** The node has a catalog, but a workflow that it does not know may exist. */
  BEHIND(null),
  NOT_LOADED(ProblemCode.NOT_READY.retry("the node has not loaded its rules yet", 1)),
  NO_PARTITIONS(ProblemCode.NOT_READY.retry("the node has not loaded its partitions yet", 1)),
  NO_RULES(
      ProblemCode.NOT_READY.retry(
          "the node has no rules yet, so the message was not accepted; add them with 'distric"
              + " apply', or correct the watched folder of another coordinator, and"
              + " send the message again",
          1)),
  NO_FOLDER(
      ProblemCode.NOT_READY.retry(
          "the node has no rules yet from its watched folder, so the message was not accepted;"
              + " correct the errors that 'distric doctor' shows, and send the message again",
          1));

  @SuppressWarnings("ImmutableEnumChecker") // a problem never changes
  private final @Nullable Problem refusal;

  Readiness(@Nullable Problem refusal) {
    this.refusal = refusal;
  }

  static Readiness of(CatalogReference catalogs, PartitionChoice choice) {
    if (!catalogs.isLoaded()) {
      return NOT_LOADED;
    }
    if (!choice.isKnown()) {
      return NO_PARTITIONS;
    }
    if (!catalogs.awaitsRules()) {
      return catalogs.isBehind() ? BEHIND : READY;
    }
    return catalogs.hasFolder() ? NO_FOLDER : NO_RULES;
  }

  /** Returns the reply to messages that need rules, or null if the node has its catalog. */
  @Nullable Problem refusal() {
    return refusal;
  }
}
