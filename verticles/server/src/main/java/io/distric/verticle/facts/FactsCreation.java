package io.distric.verticle.facts;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.match.WindowPlan;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsMachine;
import io.distric.replica.GroupSpec;
import io.distric.replica.Member;
import io.distric.replica.supervision.Replicas;
import io.distric.time.NodeClock;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the log {@code facts} when the catalog first needs it. The leader of the first partition
 * stores the members of its log as a value of the cluster. Each coordinator then creates the new
 * log with exactly these members, so that there is only one such log, and a majority can run it.
 * Confined to one thread, except for the result of {@link #log}.
 */
final class FactsCreation {

  private static final Logger LOG = LoggerFactory.getLogger(FactsCreation.class);
  private static final Function<Model, Stream<Rule>> REPLIERS =
      RulesById.Lookup.passing(
          rule -> rule.effects().stream().anyMatch(Effect.Reply.class::isInstance));

  private final FactsMachine machine;
  private final GroupSpec spec;
  private final Replicas replicas;
  private final ClusterTable table;
  private final CatalogReference catalogs;
  private final String node;

  /** Has the id of the cluster, because a restored cluster has other members. */
  private final String key;

  /** Keeps the last answer, because the upkeep asks several times a second. */
  private volatile Need need = new Need(-1, false);

  private record Need(long catalogVersion, boolean needed) {}

  FactsCreation(RunningNamespace namespace) {
    this.machine = namespace.partitions.facts();
    this.spec = namespace.partitions.factsLog();
    this.replicas = namespace.replicas;
    this.table = namespace.table;
    this.catalogs = namespace.catalog.reference();
    this.node = namespace.identity.nodeId();
    this.key = "facts/" + namespace.identity.clusterId();
  }

  /** Does the next step, unless this node has the log. Call it several times a second. */
  void check() throws IOException, InterruptedException {
    if (replicas.find(FactsMachine.LOG).isPresent()) {
      return;
    }
    if (!table.values().containsKey(key) && isNeeded() && table.leads()) {
      byte[] members = Member.text(members()).getBytes(StandardCharsets.UTF_8);
      var _ = members.length > 0 && table.put(List.of(new Command.SetValue(key, members, null)));
    }
    byte[] stored = table.values().get(key);
    if (stored != null) {
      List<Member> first = Member.listOf(new String(stored, StandardCharsets.UTF_8));
      boolean isFirst = first.stream().anyMatch(member -> member.nodeId().equals(node));
      replicas.add(spec, isFirst ? first : List.of());
      LOG.info("This node has created its replica of the log 'facts'");
    }
  }

  /** Returns the access to the log, which need not exist yet. */
  FactsLog log(NodeClock clock) {
    return new FactsLog(machine, () -> replicas.find(FactsMachine.LOG), this::isAnnounced, clock);
  }

  private boolean isAnnounced() {
    return table.values().containsKey(key) || isNeeded();
  }

  /** The stored address of a node that was alone may be out of date. */
  private List<Member> members() {
    return replicas.group(Partitions.group(ClusterTable.PARTITION)).members().stream()
        .map(member -> member.nodeId().equals(node) ? new Member(node, replicas.address()) : member)
        .toList();
  }

  /** Whether the active catalog has windows, live tables or replies. */
  private boolean isNeeded() {
    ActiveCatalog catalog = catalogs.get();
    Need known = need;
    if (known.catalogVersion != catalog.version()) {
      known = new Need(catalog.version(), needsLog(catalog));
      need = known;
    }
    return known.needed;
  }

  private static boolean needsLog(ActiveCatalog catalog) {
    WindowPlan plan = catalog.matcher().windows();
    return !plan.isEmpty()
        || !plan.liveTables().isEmpty()
        || REPLIERS.apply(catalog.model()).findAny().isPresent();
  }
}
