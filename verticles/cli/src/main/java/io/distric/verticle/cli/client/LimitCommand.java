package io.distric.verticle.cli.client;

import io.distric.client.model.TaskLimit;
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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric limit list|set|remove}. */
public final class LimitCommand implements CliCommand {

  enum Verb {
    @VerbSpec(description = "Lists the limits.", options = "node output")
    list,

    @VerbSpec(
        description = "Sets the limits of a task type.",
        arguments = "TYPE",
        options = "node output --rate --running",
        example = "http.post --rate 10/1s --running 5")
    set,

    @VerbSpec(
        description = "Removes the limits of a task type.",
        arguments = "TYPE",
        options = "node output",
        example = "http.post")
    remove
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "TYPE", hidden = true)
  private @Nullable String type;

  @Option(
      names = "--rate",
      paramLabel = "N/TIME",
      description = "Maximum number of tasks that start in a period, such as 10/1s.")
  private @Nullable String rate;

  @Option(
      names = "--running",
      paramLabel = "N",
      description = "Maximum number of tasks that run at once.")
  private @Nullable Integer running;

  private final Verb verb;

  private LimitCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            LimitCommand::new,
            "Limits how often the tasks of a type start, and how many run at once, in the"
                + " whole cluster.")
        .ignoring("--rate --running ARGUMENTS");
  }

  @Override
  public int run(Session session) throws CliException {
    List<TaskLimit> limits =
        switch (verb) {
          case list -> node.client().workers().limits();
          case set -> List.of(set());
          case remove -> List.of(node.client().workers().removeLimit(type()));
        };
    new ItemList("task_type", "rate", "running").print(session.terminal(), output, limits);
    return ExitCode.OK;
  }

  private TaskLimit set() throws CliException {
    if (rate == null && running == null) {
      throw CliException.usage(
          "set needs --rate, --running or both, such as --rate 10/1s --running 5");
    }
    String limited = type();
    return node.client().workers().limit(limited, rate, running);
  }

  private String type() throws CliException {
    return CliException.required(type, "give a task type: distric limit " + verb + " TYPE");
  }
}
