package io.distric.verticle.cli.catalog;

import io.distric.client.Proposals;
import io.distric.client.model.Approval;
import io.distric.client.model.Proposal;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import picocli.CommandLine.Mixin;

/** {@code distric approval [on|off]}. */
public final class ApprovalCommand implements CliCommand {

  enum Verb {
    @VerbSpec(description = "Prints whether changes need an approval.", options = "node")
    status,

    @VerbSpec(
        description = "Lets each change wait until another person runs 'distric proposal approve'.",
        options = "node")
    on,

    @VerbSpec(
        description = {
          "Lets one person change the catalog alone.",
          "Another person must approve this first."
        },
        options = "node")
    off
  }

  @Mixin private final NodeOption node = new NodeOption();

  private final Verb verb;

  private ApprovalCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            ApprovalCommand::new,
            "Lets a second person approve each change of rules, workflows and schedules. The"
                + " default verb is status.")
        .byDefault(Verb.status);
  }

  @Override
  public int run(Session session) throws Exception {
    Proposals proposals = node.client().proposals();
    Approval answer =
        verb == Verb.status ? proposals.approval() : proposals.requireApproval(verb == Verb.on);
    String state =
        answer.isRequired()
            ? "Changes of the catalog need the approval of a second person."
            : "One person can change the catalog alone.";
    String next =
        answer
            .proposal()
            .map(Proposal::id)
            .map(" To end this, another person must run 'distric proposal approve %d'."::formatted)
            .orElse("");
    session.terminal().print(state + next);
    return verb == Verb.off && answer.proposal().isPresent() ? ExitCode.FINDINGS : ExitCode.OK;
  }
}
