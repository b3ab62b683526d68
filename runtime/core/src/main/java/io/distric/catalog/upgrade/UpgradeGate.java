package io.distric.catalog.upgrade;

import io.distric.api.ProblemCode;
import io.distric.catalog.change.ChangePlan;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.ItemLimits;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.LargeItems;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.command.EngineFeature;
import io.distric.dsl.expand.WindowDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses items with a {@link Construct} that coordinators of an older release do not know, until
 * the upgrade of the cluster is finished. Each kind of change passes this gate.
 */
public final class UpgradeGate {

  private static final int RETRY_SECONDS = 5;

  private final Predicate<EngineFeature> available;
  private final TaskTypes types;

  /**
   * Creates a gate.
   *
   * @param available whether the cluster has a feature, or gets it without an operator
   */
  public UpgradeGate(Predicate<EngineFeature> available, TaskTypes types) {
    this.types = types;
    this.available = available;
  }

  /** Returns whether all coordinators know access keys, proposals and the audit log. */
  public boolean allowsAudit() {
    return available.test(EngineFeature.OPERATOR_COMMANDS);
  }

  /** Returns whether all coordinators can read keys with named roles. */
  public boolean allowsNamedRoles() {
    return available.test(EngineFeature.APPROVALS);
  }

  /** Returns whether all coordinators obey the scopes of keys. */
  public boolean allowsKeyScopes() {
    return available.test(EngineFeature.KEY_SCOPES);
  }

  /** Returns whether all coordinators hide data from the keys that may not read it. */
  public boolean allowsHiddenData() {
    return available.test(EngineFeature.HIDDEN_DATA);
  }

  /** Returns whether all coordinators know the right to erase. */
  public boolean allowsErasure() {
    return available.test(EngineFeature.ERASURE);
  }

  /** Returns whether all coordinators know the certificates of agents, and revocations. */
  public boolean allowsAgents() {
    return available.test(EngineFeature.HOST_AGENTS);
  }

  /** Returns whether all coordinators can select partitions by fields. */
  public boolean allowsPartitionFields() {
    return available.test(EngineFeature.PARTITION_FIELDS);
  }

  /** Returns whether all coordinators take the number of partitions from the namespace. */
  public boolean allowsNamespacePartitions() {
    return available.test(EngineFeature.NAMESPACE_PARTITIONS);
  }

  /** Returns whether all coordinators know namespaces. */
  public boolean allowsNamespaces() {
    return available.test(EngineFeature.NAMESPACES);
  }

  /** Returns whether all coordinators know logouts and people. */
  public boolean allowsLogins() {
    return available.test(EngineFeature.LOGINS);
  }

  /** Returns whether all coordinators can keep older changes in the audit log. */
  public boolean allowsAuditArchive() {
    return available.test(EngineFeature.AUDIT_ARCHIVE);
  }

  /** Returns whether all coordinators know the details of audit records. */
  public boolean allowsAuditDetails() {
    return available.test(EngineFeature.AUDIT_DETAILS);
  }

  /** Returns whether all coordinators show the sealed free texts of audit records. */
  public boolean allowsSealedTexts() {
    return available.test(EngineFeature.ERASED_REASONS);
  }

  /** Returns whether all coordinators know the settings that correct a doubtful model. */
  public boolean allowsModelSettings() {
    return available.test(EngineFeature.MODEL_SETTINGS);
  }

  /** Returns whether all coordinators keep the content of closed proposals. */
  public boolean allowsKeptProposals() {
    return available.test(EngineFeature.KEPT_PROPOSALS);
  }

  /** Checks the items that a change creates or updates. */
  public void check(ChangePlan plan) throws RefusedException {
    if (!available.test(EngineFeature.LARGE_CATALOG_ITEMS)) {
      refuseLargeItems(plan);
    }
    NewExpressions expressions = new NewExpressions(plan.model(), available);
    if (expressions.lacksAny()) {
      refuseNewExpressions(plan, expressions);
    }
    if (!available.test(EngineFeature.MORE_WINDOW_VALUES)) {
      Map.Entry<ItemKey, String> use = NewWindowValues.in(plan.model()).firstEntry();
      if (use != null) {
        throw refused(use.getKey(), "uses " + use.getValue() + ", which");
      }
    }
    if (!available.test(EngineFeature.WINDOW_SENDERS)) {
      refuseSendersInWindows(plan);
    }
    Construct multipart =
        Construct.multipart(
            type ->
                types.known().stream().noneMatch(it -> it.type().equals(type) && !it.builtIn()));
    List<Construct> missing =
        Stream.concat(Construct.ALL.stream(), Stream.of(multipart))
            .filter(construct -> !available.test(construct.feature()))
            .toList();
    if (missing.isEmpty()) {
      return;
    }
    Map<ItemKey, Declaration> declarations = new HashMap<>();
    Declaration.each(
        plan.model(),
        (key, declaration) -> {
          if (plan.edits().containsKey(key)) {
            declarations.put(key, declaration);
          }
        });
    for (Map.Entry<ItemKey, Optional<CatalogItem>> edit : plan.edits().entrySet()) {
      ItemKey key = edit.getKey();
      for (Construct construct : missing) {
        if (edit.getValue().isPresent() && construct.isIn().test(key, declarations.get(key))) {
          throw refused(key, construct.use());
        }
      }
    }
  }

  private static void refuseNewExpressions(ChangePlan plan, NewExpressions expressions)
      throws RefusedException {
    // After the deletion of a macro, unchanged items call the function that it has hidden.
    boolean all = plan.edits().keySet().stream().anyMatch(key -> key.kind() == ItemKind.MACRO);
    NavigableMap<ItemKey, String> uses = new TreeMap<>();
    Declaration.each(
        plan.model(),
        (key, declaration) -> {
          if (all || plan.edits().containsKey(key)) {
            expressions.firstIn(declaration).ifPresent(use -> uses.put(key, use));
          }
        });
    if (!uses.isEmpty()) {
      throw refused(uses.firstKey(), "uses " + uses.firstEntry().getValue() + ", which");
    }
  }

  /** A macro can ask about the sender, so a window can change without an edit of its own. */
  private static void refuseSendersInWindows(ChangePlan plan) throws RefusedException {
    for (WindowDefinition window : WindowDefinition.all(plan.model())) {
      if (window.readsSender()) {
        throw refused(
            new ItemKey(ItemKind.WINDOW, window.name()),
            "asks about the sender of a message, which");
      }
    }
  }

  private static void refuseLargeItems(ChangePlan plan) throws RefusedException {
    for (Optional<CatalogItem> edit : plan.edits().values()) {
      if (edit.filter(LargeItems::isLarge).isPresent()) {
        throw refused(
            edit.get().key(), "has more than " + ItemLimits.CHARS_MAX + " characters, which");
      }
    }
  }

  private static RefusedException refused(ItemKey key, String use) {
    return new RefusedException(
        ProblemCode.UPGRADE_UNFINISHED.retry(
            ("%s %s coordinators of the previous release do not support; first upgrade all"
                    + " coordinators and run 'distric cluster finish-upgrade'")
                .formatted(key, use),
            RETRY_SECONDS));
  }
}
