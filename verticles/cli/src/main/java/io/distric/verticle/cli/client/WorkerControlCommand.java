package io.distric.verticle.cli.client;

import io.distric.api.ProblemCode;
import io.distric.client.model.Worker;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code distric worker list|deploy|scale|remove}. */
public final class WorkerControlCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Lists the workers that are connected to a coordinator.",
        options = "node output")
    list,

    @VerbSpec(
        description =
            "Starts instances of a worker that has none: one, or the number in --instances.",
        options = "node output --host --instances",
        example = "--host w1")
    deploy,

    @VerbSpec(
        description = "Sets the number of instances of a worker.",
        options = "node output --host --instances",
        example = "--host w1 --instances 2")
    scale,

    @VerbSpec(
        description = {
          "Ends all instances of a worker.",
          "Its running tasks start again on other workers."
        },
        options = "node output --host",
        refuses = "--instances",
        example = "--host w1")
    remove
  }

  @Option(names = "--host", paramLabel = "NAME", description = "The node.id of the worker.")
  private @Nullable String host;

  @Option(
      names = "--instances",
      paramLabel = "N",
      description =
          "Number of instances. Each runs up to execute.capacity tasks of each type at once.")
  private @Nullable Integer instances;

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Spec private @Nullable CommandSpec spec;

  private final Verb verb;

  private WorkerControlCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(Verb.values(), WorkerControlCommand::new).ignoring("--host --instances");
  }

  @Override
  public int run(Session session) throws CliException {
    if (spec != null
        && spec.parent().commandLine().getParseResult().hasMatchedOption("--namespace")) {
      throw CliException.usage("write --namespace after 'distric worker " + verb + "'");
    }
    List<Worker> workers =
        switch (verb) {
          case list -> workers();
          case deploy -> deploy(instances == null ? 1 : instances);
          case scale -> scale(required(instances, "--instances, such as --instances 2"));
          case remove -> scale(0);
        };
    new ItemList(
            "worker",
            "instances",
            "slots",
            "running",
            "silent",
            "host_name",
            "version",
            "certificate")
        .print(session.terminal(), output, workers);
    return ExitCode.OK;
  }

  private List<Worker> workers() throws CliException {
    return node.client().workers().list();
  }

  private List<Worker> deploy(int wanted) throws CliException {
    String name = host();
    long running =
        workers().stream()
            .filter(worker -> worker.name().equals(name))
            .mapToLong(worker -> worker.instances().orElse(0))
            .sum();
    if (running > 0) {
      throw CliException.of(
          ProblemCode.USAGE,
          "the worker '%s' has instances already: %d; to change this, use distric worker scale"
              .formatted(name, running),
          ExitCode.CONFLICT);
    }
    return scale(wanted);
  }

  private List<Worker> scale(int wanted) throws CliException {
    String name = host();
    return List.of(node.client().workers().scale(name, wanted));
  }

  private String host() throws CliException {
    return required(host, "--host; 'distric worker list' shows the names of the workers");
  }

  private <T> T required(@Nullable T value, String option) throws CliException {
    return CliException.required(value, "distric worker %s needs %s".formatted(verb, option));
  }
}
