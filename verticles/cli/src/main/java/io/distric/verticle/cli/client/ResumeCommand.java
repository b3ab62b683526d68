package io.distric.verticle.cli.client;

import io.distric.client.Pauses;
import io.distric.client.model.View;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code distric resume}. */
public final class ResumeCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Ends the pause of a task type.",
        arguments = "TYPE",
        options = "node output",
        example = "http.post")
    task_type,

    @VerbSpec(
        description = "Ends the pause of a connection.",
        arguments = "NAME",
        options = "node output",
        example = "billing")
    connection,

    @VerbSpec(
        description = "Ends the pause of a schedule.",
        arguments = "ID",
        options = "node output",
        example = "nightly")
    schedule,

    @VerbSpec(
        description = "Ends the pause of a workflow.",
        arguments = "ID",
        options = "node output",
        example = "order")
    workflow,

    @VerbSpec(
        description = "Ends the pause of one instance.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    instance
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", paramLabel = "NAME", hidden = true)
  private String name = "";

  private final Verb verb;

  private ResumeCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(Verb.values(), ResumeCommand::new, "Ends a pause.");
  }

  @Override
  public int run(Session session) throws CliException {
    PauseTarget target = PauseTarget.of(Verbs.word(verb), name);
    Pauses.Kind named = target.kind();
    View answer =
        named == null
            ? node.client().instance(name).resume()
            : node.client().pauses().resume(named, name);
    target.print(session.terminal(), output, answer, "resumed");
    return ExitCode.OK;
  }
}
