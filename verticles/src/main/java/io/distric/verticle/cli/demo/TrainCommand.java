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
import io.distric.verticle.cli.session.RunningNode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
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
 * {@code distric train}: compiles rules and processes messages for some seconds. With {@code
 * -XX:AOTCacheOutput}, the JVM then writes a cache that makes later starts faster.
 */
@Command(description = "Runs typical work of a node for some seconds.", hidden = true)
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
  private static final int LARGE_CATALOG_RULES = 2000;
  private static final int FIELDS_MANY = 90;
  private static final int FIELDS_FEW = 12;
  private static final int MESSAGES = 1000;
  private static final int MATCHING_EVERY = 100;
  private static final int CONNECTIONS = 16;
  private static final int BATCH = 100;
  private static final int EDITS = 50;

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
            "wide.yaml", TrainingRules.yaml(LARGE_CATALOG_RULES, FIELDS_MANY),
            "narrow.yaml", TrainingRules.yaml(LARGE_CATALOG_RULES, FIELDS_FEW),
            "trained.distric", TrainingRules.language(LARGE_CATALOG_RULES));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path written = folder.resolve(file.getKey());
      Files.writeString(written, file.getValue());
      var _ = OfflineModel.read(written, terminal, Dialects.NONE).map(OfflineModel::compile);
    }
  }

  private static void train(RunningNode node) throws CliException, InterruptedException {
    List<String> mixed = messages(MATCHING_EVERY);
    load(node, LoadRequests.of(PaymentsExample.messages(), 1), true, 1);
    load(node, LoadRequests.of(mixed, 1), false, 3);
    load(node, LoadRequests.of(mixed, BATCH), false, 1);
    load(node, LoadRequests.of(messages(1), 1), true, 2);
    changeRule(node);
  }

  private static void changeRule(RunningNode node) {
    Client client = Client.builder().url(node.url()).key(node.key().orElse(null)).build();
    for (int i = 0; i < EDITS; i++) {
      String rule = "{\"id\":\"edited\",\"when\":{\"expr\":\"size > %d\"}}".formatted(5000 + i);
      client.catalog().rules().put("edited", Definition.json(rule), ChangeOptions.NONE);
    }
  }

  private static void load(RunningNode node, LoadRequests requests, boolean wait, int seconds)
      throws CliException, InterruptedException {
    URI url = URI.create(node.url());
    // One thread, one request at a time on each connection, and no limit for the rate.
    LoadPlan plan =
        new LoadPlan(
            List.of(url),
            requests.encode(url, node.key().orElse(null), wait),
            requests.batch(),
            CONNECTIONS,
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
