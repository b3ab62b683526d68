package io.distric.catalog.change.running;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.RefusedException;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Span;
import io.distric.workflow.state.views.OpenVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what open instances and dead letters lose. They keep their version of the workflow, its
 * constants and its child workflows, but all other items exist only in their newest version.
 */
record StrandedInstances(Comparison change) {

  private record Finding(String workflow, Loss loss) {}

  List<Diagnostic> find(RunningWork work) throws RefusedException {
    LostSignals signals = new LostSignals(change);
    LostItems items = new LostItems(change);
    if (!signals.arePossible() && !items.arePossible()) {
      return List.of();
    }
    Map<Finding, List<OpenVersion>> found = new LinkedHashMap<>();
    for (OpenVersion open : work.versions()) {
      Stream.concat(signals.of(open), open.all().stream().flatMap(items::of))
          .distinct()
          .map(loss -> new Finding(open.workflow().id(), loss))
          .forEach(it -> found.computeIfAbsent(it, _ -> new ArrayList<>()).add(open));
    }
    return found.entrySet().stream().map(it -> describe(it.getKey(), it.getValue())).toList();
  }

  private Diagnostic describe(Finding finding, List<OpenVersion> affected) {
    long instances = affected.stream().mapToLong(OpenVersion::instances).sum();
    List<Long> versions = affected.stream().map(OpenVersion::version).distinct().sorted().toList();
    String message =
        "the change strands %s of workflow '%s' (%s %s): %s"
            .formatted(
                instances == 1
                    ? "1 open instance or dead letter"
                    : instances + " open instances or dead letters",
                finding.workflow,
                versions.size() == 1 ? "version" : "versions",
                versions.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                finding.loss.what());
    return change.at(
        CatalogFault.STRANDS_INSTANCES,
        new ItemKey(ItemKind.WORKFLOW, finding.workflow),
        change.newest(finding.workflow).map(Workflow::span).orElse(Span.NONE),
        message,
        finding.loss.remedy() + " until these instances have ended, or have been moved");
  }
}
