package io.distric.verticle.cli.catalog;

import io.distric.client.Client;
import io.distric.client.model.CatalogVersion;
import io.distric.client.model.View;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Model;
import io.distric.dsl.diff.Change;
import io.distric.dsl.diff.Change.How;
import io.distric.dsl.diff.ModelDiff;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A version of the catalog that a node has stored.
 *
 * @param model its rules and workflows
 * @param descriptors versions of its descriptor sets, by their ids
 * @param meanings the levels of the items with a meaning of their own, by {@code KIND/ID}
 */
record StoredVersion(
    Model model,
    Map<String, @Nullable Object> descriptors,
    Map<String, @Nullable Object> meanings) {

  /** Reads a version. Version 0 is empty. */
  static StoredVersion get(Client client, long version) {
    if (version == 0) {
      return new StoredVersion(Model.EMPTY, Map.of(), Map.of());
    }
    CatalogVersion found = client.catalog().version(version);
    Map<String, @Nullable Object> meanings = new HashMap<>();
    found.meanings().ifPresent(meanings::putAll);
    return new StoredVersion(model(found, "content"), found.descriptors(), meanings);
  }

  /** Reads the rules and workflows in a field of a response. */
  static Model model(View response, String field) {
    String text = response.json().object(field).toString();
    return new SourceReader().read(new SourceText(field + ".json", text)).model();
  }

  /** Returns the differences to a later version. */
  List<Change> changesTo(StoredVersion later) {
    List<Change> changes = new ArrayList<>(ModelDiff.of(model, later.model));
    changes.addAll(meaningsTo(later));
    TreeSet<String> ids = new TreeSet<>(descriptors.keySet());
    ids.addAll(later.descriptors.keySet());
    for (String id : ids) {
      String before = String.valueOf(descriptors.getOrDefault(id, ""));
      String after = String.valueOf(later.descriptors.getOrDefault(id, ""));
      if (!before.equals(after)) {
        How how = before.isEmpty() ? How.ADDED : after.isEmpty() ? How.REMOVED : How.CHANGED;
        List<Change.Clause> clauses =
            how == How.CHANGED ? List.of(new Change.Clause("version", before, after)) : List.of();
        changes.add(new Change(how, "descriptor", id, clauses));
      }
    }
    return changes;
  }

  /** Returns the items of both versions whose meaning differs. */
  private List<Change> meaningsTo(StoredVersion later) {
    Set<String> known =
        model.declarations().stream().map(StoredVersion::name).collect(Collectors.toSet());
    List<Change> changes = new ArrayList<>();
    for (Declared item : later.model.declarations()) {
      String before = meaning(item);
      String after = later.meaning(item);
      if (known.contains(name(item)) && !before.equals(after)) {
        Change.Clause clause = new Change.Clause("meaning", before, after);
        changes.add(new Change(How.CHANGED, item.kind().word(), item.name(), List.of(clause)));
      }
    }
    return changes;
  }

  private String meaning(Declared item) {
    Object level = meanings.get(name(item));
    return level == null ? "of the earlier release" : "of engine level " + level;
  }

  private static String name(Declared item) {
    return item.kind().name().toLowerCase(Locale.ROOT) + "/" + item.name();
  }
}
