package io.distric.catalog.change;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.tasks.IsolationSupport;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.upgrade.BehaviourChange;
import io.distric.dsl.upgrade.BehaviourChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Finds all that an operator has to correct or accept for engine level 13. The dry run, the refusal
 * of an upgrade, the decision of a single node and {@code doctor} use this list.
 *
 * @param upgraded whether the catalog has this level already, so that only its mistakes are left
 */
public record UpgradeList(
    CatalogLanguage language, TaskTypes types, InheritedMeaning inherited, boolean upgraded) {

  private static final String ISOLATED =
      "it will run in a sandbox, where it can write no file, and read only its folder and the"
          + " system's programs";

  private static final String UNSEEN =
      "no connected worker offers it, so nothing has checked whether the upgrade refuses its"
          + " workers or isolates its code";

  private static final String NO_RULE =
      "the catalog has no rule, so its messages will be refused with status 503";

  private static final String ADD_RULE = "add a rule; a disabled one is enough";

  private static final int WORKERS_NAMED_MAX = 5;

  /**
   * Returns the entries that a correction leaves, sorted by name. May take seconds.
   *
   * @param items passes on the stored form of each item of {@code corrected}
   */
  public List<UpgradeEntry> entries(
      Model stored, Model corrected, Consumer<Consumer<CatalogItem>> items) {
    List<UpgradeEntry> entries = new ArrayList<>();
    StoredMistakes mistakes = new StoredMistakes(corrected, language, types);
    items.accept(item -> mistakes.read(item, inherited));
    mistakes.each(
        (key, it) ->
            entries.add(
                new UpgradeEntry(key.kind().word(), key.id(), it.code(), it.message(), it.hint())));
    if (!upgraded) {
      entries.addAll(changes(stored, corrected));
      addIsolation(corrected, entries);
      if (corrected.rules().isEmpty()) {
        addMessageUsers(corrected, entries);
      }
    }
    return entries.stream().distinct().sorted(Comparator.comparing(UpgradeEntry::name)).toList();
  }

  /** Adds the task types that will or may be isolated, and the tasks that will wait for this. */
  private void addIsolation(Model model, List<UpgradeEntry> entries) {
    IsolationSupport support = new IsolationSupport(types, "");
    Set<String> used = new HashSet<>();
    for (Workflow workflow : model.workflows()) {
      used.addAll(taskTypes(workflow));
      support.check(workflow).forEach(it -> entries.add(entry("workflow", workflow.id(), it)));
    }
    for (Rule rule : model.rules()) {
      support.check(rule, model).forEach(it -> entries.add(entry("rule", rule.id(), it)));
    }
    for (String type : used) {
      if (types.find(type) == null
          && !types.isOffered(type)
          && TaskDescriptions.of(type).isEmpty()) {
        entries.add(
            new UpgradeEntry("task", type, "", UNSEEN, "start its workers, and look again"));
      }
      types
          .trustingSettings(type)
          .forEach((setting, workers) -> entries.add(isolated(type, setting, workers)));
    }
  }

  private static UpgradeEntry isolated(String type, String setting, List<String> workers) {
    String remedy =
        "if it needs more, write '%s' on %s"
            .formatted(setting, UpgradeEntry.first(workers, WORKERS_NAMED_MAX));
    return new UpgradeEntry("task", type, "", ISOLATED, remedy);
  }

  /** Adds the items that count, receive or send messages, for a catalog without a rule. */
  private static void addMessageUsers(Model model, List<UpgradeEntry> entries) {
    BiConsumer<String, String> add =
        (kind, id) -> entries.add(new UpgradeEntry(kind, id, "", NO_RULE, ADD_RULE));
    model.windows().forEach(it -> add.accept("window", it.name()));
    model.endpoints().forEach(it -> add.accept("endpoint", it.name()));
    for (Workflow workflow : model.workflows()) {
      if (taskTypes(workflow).contains(TaskDescriptions.MESSAGE_SEND)) {
        add.accept("workflow", workflow.id());
      }
    }
  }

  private static Set<String> taskTypes(Workflow workflow) {
    Set<String> used = new HashSet<>();
    workflow.allSteps().forEach(it -> IsolationSupport.eachTask(it, (type, _) -> used.add(type)));
    return used;
  }

  private static UpgradeEntry entry(String kind, String id, Diagnostic found) {
    return new UpgradeEntry(kind, id, "", found.message(), found.hint());
  }

  /** What only the corrected items have is no change, since it has never run. */
  private static List<UpgradeEntry> changes(Model stored, Model corrected) {
    List<BehaviourChange> changes = new ArrayList<>(BehaviourChanges.in(corrected));
    if (!stored.equals(corrected)) {
      changes.retainAll(new HashSet<>(BehaviourChanges.in(stored)));
    }
    return changes.stream().map(UpgradeList::entry).toList();
  }

  private static UpgradeEntry entry(BehaviourChange it) {
    String kind = ItemKind.valueOf(it.kind().name()).word();
    return new UpgradeEntry(kind, it.id(), "", it.change(), it.remedy());
  }
}
