package io.distric.verticle.cli.demo;

import io.distric.client.ChangeOptions;
import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Dialects;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.load.LoadPlan;
import io.distric.verticle.cli.load.LoadRequests;
import io.distric.verticle.cli.load.LoadRun;
import io.distric.verticle.cli.node.Nodes;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/**
 * {@code distric train}: compiles rules, and processes messages on one node and in a cluster. The
 * launchers create a cache of the classes that it has loaded, with which nodes start sooner.
 */
@Command(description = "Runs typical work of a node and a cluster.", hidden = true)
public final class TrainCommand implements CliCommand {

  private static final String CATALOG =
      """
      workflows:
        - id: training
          tasks:
            - {id: a, task: core.noop}
            - {id: b, task: core.noop, after: [a]}
            - {id: c, task: core.noop, after: [b]}
      rules:
      """;
  private static final int RULES = 40;
  private static final int CATALOG_RULES = 400;
  private static final int FIELDS_MANY = 90;
  private static final int FIELDS_FEW = 12;
  private static final int MESSAGES = 1000;
  private static final int MATCHING_EVERY = 100;
  private static final int CONNECTIONS = 16;
  private static final int BATCH = 100;
  private static final int EDITS = 5;
  private static final int TLS_SECONDS = 4;
  private static final int CLUSTER_SECONDS = 4;

  @Override
  public int run(Session session) throws Exception {
    Path folder = Files.createTempDirectory("distric-train-");
    Runnable removeHook = Nodes.addShutdownHook(() -> PaymentsExample.delete(folder));
    try (Bank bank = Bank.open()) {
      compileLargeCatalogs(session.terminal(), folder);
      PaymentsExample.writeCatalog(folder.resolve("catalog"), bank.url());
      Files.writeString(folder.resolve("catalog").resolve("training.yaml"), catalog());
      RunningNode node =
          Nodes.launch(session, ConfigLoader.with(PaymentsExample.settings(folder, 0)));
      try {
        train(node);
      } finally {
        node.stop();
      }
      trainCluster(session, folder);
      return ExitCode.OK;
    } finally {
      removeHook.run();
      PaymentsExample.delete(folder);
    }
  }

  /** Compiles large catalogs, like {@code check}, {@code eval} and {@code bench}. */
  private static void compileLargeCatalogs(Terminal terminal, Path folder) throws IOException {
    Map<String, String> files =
        Map.of(
            "wide.yaml", TrainingRules.yaml(CATALOG_RULES, FIELDS_MANY),
            "narrow.yaml", TrainingRules.yaml(CATALOG_RULES, FIELDS_FEW),
            "trained.distric", TrainingRules.language(CATALOG_RULES));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path written = folder.resolve(file.getKey());
      Files.writeString(written, file.getValue());
      var _ = OfflineModel.read(written, terminal, Dialects.NONE).map(OfflineModel::compile);
    }
  }

  private static void train(RunningNode node) throws CliException, InterruptedException {
    List<RunningNode> one = List.of(node);
    List<String> mixed = messages(MATCHING_EVERY);
    load(one, LoadRequests.of(PaymentsExample.messages(), 1), true, 1);
    load(one, LoadRequests.of(mixed, 1), false, 1);
    load(one, LoadRequests.of(mixed, BATCH), false, 1);
    load(one, LoadRequests.of(messages(1), 1), true, 1);
    changeRule(node);
  }

  /** The second start reads the snapshots and logs of the first one. */
  private static void trainCluster(Session session, Path folder) throws Exception {
    TrainingCluster cluster =
        new TrainingCluster(session, folder.resolve("cluster"), folder.resolve("catalog"));
    LoadRequests matching = LoadRequests.of(messages(1), 1);
    try {
      load(cluster.start(TrainingCertificate.write(folder)), matching, true, TLS_SECONDS);
      cluster.stop();
      List<RunningNode> nodes = cluster.start(Map.of());
      load(nodes, LoadRequests.of(messages(MATCHING_EVERY), BATCH), false, 2);
      load(nodes, matching, true, CLUSTER_SECONDS);
    } finally {
      cluster.stop();
    }
  }

  private static void changeRule(RunningNode node) {
    Client client = Client.builder().url(node.url()).key(node.key().orElse(null)).build();
    for (int i = 0; i < EDITS; i++) {
      String rule = "{\"id\":\"edited\",\"when\":{\"expr\":\"size > %d\"}}".formatted(5000 + i);
      client.catalog().rules().put("edited", Definition.json(rule), ChangeOptions.NONE);
    }
  }

  private static void load(
      List<RunningNode> nodes, LoadRequests requests, boolean wait, int seconds)
      throws CliException, InterruptedException {
    List<URI> urls = nodes.stream().map(node -> URI.create(node.url())).toList();
    // One thread, one request at a time on each connection, and no limit for the rate.
    LoadPlan plan =
        new LoadPlan(
            urls,
            requests.encode(urls.getFirst(), nodes.getFirst().key().orElse(null), wait),
            requests.batch(),
            CONNECTIONS * nodes.size(),
            1,
            1,
            0,
            Duration.ZERO,
            Duration.ofSeconds(seconds),
            LoadPlan.GRACE);
    var _ = new LoadRun(plan).run();
  }

  private static String catalog() {
    StringBuilder catalog = new StringBuilder(CATALOG);
    for (int i = 0; i < RULES; i++) {
      catalog.append(
          """
            - {id: training-%d, conditions: [{field: training, operator: equals, value: "%d"},
               {field: size, operator: between, value: [%d, 2000]}],
               actions: [{workflow: training, params: {n: {ref: size}}}]}
          """
              .formatted(i, i % 10, 1000 + i));
    }
    return catalog.toString();
  }

  private static List<String> messages(int matchingEvery) {
    List<String> messages = new ArrayList<>();
    for (int i = 0; i < MESSAGES; i++) {
      int size = i % matchingEvery == 0 ? 1500 : i % 900;
      messages.add(
          "{\"training\":\"%d\",\"size\":%d,\"user\":{\"id\":\"u%d\",\"country\":\"DE\"},\"note\":\"an ordinary one\"}"
              .formatted(i % 10, size, i));
    }
    return messages;
  }
}
