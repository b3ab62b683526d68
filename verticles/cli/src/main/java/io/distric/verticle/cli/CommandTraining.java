package io.distric.verticle.cli;

import io.distric.verticle.cli.demo.TrainingNode;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

/**
 * {@code distric train-commands}: runs typical commands that start no node. With {@code
 * -XX:AOTCacheOutput}, the JVM then writes a cache of their classes.
 */
@Command(description = "Runs typical commands that start no node.", hidden = true)
final class CommandTraining implements CliCommand {

  /** {@code @} stands for a temporary folder. */
  private static final List<String> WITHOUT_NODE =
      List.of(
          "version",
          "help",
          "help check",
          "init @/rules",
          "test -f @/rules -f @/training.distric --coverage 0",
          "lint -f @/rules",
          "fmt --stdout @/training.distric",
          "convert --to yaml --out @/yaml @/rules",
          "diff @/rules @/yaml",
          "eval -f @/rules -m @/rules/messages.ndjson -o json");

  private static final List<String> WITH_NODE =
      List.of(
          "check -f @/yaml -f @/training.distric",
          "explain -f @/rules -m {\"order_id\":\"o1\",\"amount\":1500,\"customer\":"
              + "{\"id\":\"c1\",\"country\":\"US\",\"since\":\"2020-01-01T00:00:00Z\"}}",
          "apply -f @/rules",
          "get rules",
          "message batch -f @/rules/messages.ndjson",
          "message send {\"kind\":\"training\"}",
          "workflow run review --wait -d {\"order\":\"o3\",\"amount\":1,\"reason\":\"training\"}",
          "instance list",
          "task list -o json",
          "worker list",
          "cluster status");

  @Override
  public int run(Session session) throws IOException {
    try (TrainingNode node = TrainingNode.start();
        InputStream rules = CommandTraining.class.getResourceAsStream("training.distric")) {
      Files.copy(Objects.requireNonNull(rules), node.folder().resolve("training.distric"));
      for (String line : WITHOUT_NODE) {
        run(session, line, node.folder(), List.of());
      }
      List<String> options = node.awaitOptions();
      for (String line : WITH_NODE) {
        run(session, line, node.folder(), options);
      }
      return ExitCode.OK;
    }
  }

  private static void run(Session session, String line, Path folder, List<String> options)
      throws IOException {
    List<String> arguments = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      arguments.add(word.replace("@", folder.toString()));
    }
    arguments.addAll(options);
    int exitCode = new Cli(session).run(arguments);
    if (exitCode != ExitCode.OK) {
      throw new IOException("'%s' has ended with %d in the training".formatted(line, exitCode));
    }
  }
}
