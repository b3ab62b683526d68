package io.distric.verticle.catalog;

import io.distric.catalog.CatalogService;
import io.distric.catalog.folder.CatalogFolder;
import io.distric.codec.JsonText;
import io.distric.config.CatalogConfig;
import io.distric.task.HideableTask;
import io.distric.verticle.authoring.AssumedSender;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.facts.FactsSubject;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.CatalogGate;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Reads, changes and tries out the catalog of a namespace.
 *
 * @param scheduleState adds the state of a schedule to its item
 */
public record CatalogSubject(
    RunningNamespace namespace, FactsReads facts, BiConsumer<JsonText, String> scheduleState)
    implements Subject {

  /** Lets the catalog compare its changes with the running work. */
  public static void followWork(RunningNamespace namespace, FactsSubject facts) {
    namespace.catalog.followWork(
        new NodeWork(namespace.queries, facts.reads(), facts.log().machine()));
  }

  /**
   * Begins to watch the folder, if one is set. The result completes when it was read or refused.
   */
  public static CompletableFuture<Boolean> watchFolder(RunningNamespace namespace)
      throws IOException {
    CatalogConfig config = namespace.config.catalog();
    if (config.dir().isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    CatalogService catalog = namespace.catalog;
    CatalogFolder watched =
        new CatalogFolder(Path.of(config.dir()), catalog, config, InstantSource.system());
    namespace.resources.add("catalog folder", watched);
    watched.register(namespace.health);
    watched.register(namespace.registry);
    new FolderNews(namespace, watched).start();
    return watched.start();
  }

  /** Returns the task {@code decision.evaluate}. */
  public static HideableTask task(RunningNamespace namespace) {
    return new DecisionTask(namespace.catalog.reference(), namespace.config.scope().clock());
  }

  /** Throws the refusal that the active rules would give to a JSON message. Blocks. */
  public void requireAcceptable(byte[] message, AssumedSender sender) {
    MessageTrials trials =
        new MessageTrials(
            namespace.catalog.reference(),
            facts,
            namespace.config,
            namespace.config.scope().clock());
    var request =
        new MessageTrials.Request(message, null, sender, OptionalLong.empty(), null, false);
    RefusedException.ifPresent(trials.run(request).refusal());
  }

  @Override
  public List<Routes> routes() {
    CatalogService catalog = namespace.catalog;
    return List.of(
        new CatalogRoutes(catalog, facts, namespace.config, namespace.registry, scheduleState),
        new RuleStatisticsRoute(
            new RuleUses(namespace.coordinators()), catalog.reference(), namespace.reads),
        new EditorRoute(
            catalog.reference(), () -> catalog.taskTypes().described(), namespace.reads));
  }

  /** Creates the gate that holds requests back while this node lacks entries of the catalog. */
  public CatalogGate gate() {
    return new CatalogGate(
        new CatalogState(namespace.catalog, namespace.replicas.group("catalog")));
  }
}
