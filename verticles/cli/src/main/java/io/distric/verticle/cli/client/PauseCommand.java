package io.distric.verticle.cli.client;

import io.distric.client.Pauses;
import io.distric.client.model.View;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric pause}. */
public final class PauseCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Lists the pauses, or only those of one kind.",
        arguments = "[KIND]",
        options = "node output",
        example = "connection")
    list,

    @VerbSpec(
        description = "Pauses the tasks of a type.",
        arguments = "TYPE",
        options = "node output --reason",
        example = "http.post")
    task_type,

    @VerbSpec(
        description = "Pauses the tasks that use a connection.",
        arguments = "NAME",
        options = "node output --reason",
        example = "billing --reason 'the partner is down'")
    connection,

    @VerbSpec(
        description = "Pauses a schedule.",
        arguments = "ID",
        options = "node output --reason",
        example = "nightly")
    schedule,

    @VerbSpec(
        description = "Pauses a workflow.",
        arguments = "ID",
        options = "node output --reason",
        example = "order")
    workflow,

    @VerbSpec(
        description = "Pauses one instance.",
        arguments = "ID",
        options = "node output --reason",
        example = "\"$id\"")
    instance
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", hidden = true)
  private @Nullable String name;

  @Option(names = "--reason", description = "Why the work is paused; at most 500 characters.")
  private @Nullable String reason;

  private final Verb verb;

  private PauseCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
        Verb.values(),
        PauseCommand::new,
        "Pauses work, or lists the pauses.",
        "Running attempts can finish, nothing new starts, and signals are kept.");
  }

  @Override
  public int run(Session session) throws CliException {
    Terminal terminal = session.terminal();
    if (verb == Verb.list) {
      new ItemList("name", "kind", "paused_at", "who", "complete", "reason")
          .print(
              terminal,
              output,
              node.client()
                  .pauses()
                  .list(name == null ? null : name.replace('-', '_'))
                  .pageSize(1000));
      return ExitCode.OK;
    }
    String kind = Verbs.word(verb);
    PauseTarget target =
        PauseTarget.of(
            kind, CliException.required(name, "give a name: distric pause " + kind + " NAME"));
    Pauses.Kind named = target.kind();
    View answer =
        named == null
            ? node.client().instance(target.name()).pause(reason)
            : node.client().pauses().pause(named, target.name(), reason);
    target.print(terminal, output, answer, "paused");
    return ExitCode.OK;
  }
}
