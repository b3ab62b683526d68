package io.distric.verticle.cli.catalog;

import io.distric.client.Proposals;
import io.distric.client.model.Proposal;
import io.distric.client.model.View;
import io.distric.dsl.diff.Change;
import io.distric.dsl.diff.Change.How;
import io.distric.dsl.diff.ModelDiff;
import io.distric.verticle.cli.author.DiffCommand;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.client.PastMessages;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric proposal list|show|replay|approve|reject|withdraw}. */
public final class ProposalCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Lists the open proposals and the last closed ones.",
        options = "node output")
    list,

    @VerbSpec(
        description = "Prints the difference between a proposal and the catalog.",
        arguments = "ID",
        options = "node output --source",
        example = "7")
    show,

    @VerbSpec(
        description = "Reports as JSON which past results a proposal would have changed.",
        arguments = "ID",
        options = "node output --since",
        example = "7 --since 24h")
    replay,

    @VerbSpec(
        description = "Applies the change of another author.",
        arguments = "ID",
        options = "node output --comment --accept-effects",
        example = "7 --comment 'checked with a replay'")
    approve,

    @VerbSpec(
        description = "Refuses a change.",
        arguments = "ID",
        options = "node output --comment",
        example = "7 --comment 'the limit is too low'")
    reject,

    @VerbSpec(
        description = "Takes back a change of your own.",
        arguments = "ID",
        options = "node output --comment",
        example = "7")
    withdraw
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "ID", hidden = true)
  private @Nullable Long id;

  @Option(
      names = "--comment",
      paramLabel = "TEXT",
      description = "Reason for the approval, rejection or withdrawal.")
  private String comment = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Where to begin: 24h, or 2026-01-15T12:00:00Z. Default: 1h.")
  private @Nullable String since;

  @Option(names = "--source", description = "Print only the proposed items, as a rule file.")
  private boolean source;

  @Mixin private final EffectsOption effects = new EffectsOption();

  private final Verb verb;

  private ProposalCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            ProposalCommand::new,
            "Handles changes of the catalog that need the approval of a second person.",
            "'distric approval on' makes the approval necessary.")
        .ignoring("--comment ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (source && output.json()) {
      throw CliException.usage("--source prints a rule file; leave out -o json");
    }
    Proposals proposals = node.client().proposals();
    String reason = comment.isEmpty() ? null : comment;
    switch (verb) {
      case list ->
          new ItemList(
                  "proposal_id", "status", "who", "what", "created_at", "decided_by", "comment")
              .print(terminal, output, proposals.list());
      case show -> show(terminal, proposals.get(id()));
      case replay -> {
        Instant start = PastMessages.time("--since", since == null ? "1h" : since);
        Progress progress = new Progress(terminal, "replayed %d messages");
        print(
            terminal,
            proposals.replay(id(), start, it -> progress.show(it.messages(), it.percent())));
      }
      case approve ->
          print(terminal, proposals.approveWith(id(), effects.options().comment(reason)));
      case reject -> print(terminal, proposals.reject(id(), reason));
      case withdraw -> print(terminal, proposals.withdraw(id(), reason));
    }
    return ExitCode.OK;
  }

  private long id() throws CliException {
    return CliException.required(
        id, verb + " needs the number of a proposal, see distric proposal list");
  }

  private void print(Terminal terminal, View decision) {
    JsonObject answer = AnswerJson.of(decision);
    terminal.print(output.json() ? answer.encode() : answer.encodePrettily());
  }

  private void show(Terminal terminal, Proposal proposal) throws CliException {
    if (source) {
      terminal.print(source(proposal));
      return;
    }
    if (output.json()) {
      terminal.print(AnswerJson.of(proposal).encode());
      return;
    }
    terminal.print(
        "Proposal %s by '%s' is %s: %s"
            .formatted(id, proposal.who(), proposal.status(), proposal.what()));
    proposal
        .comment()
        .filter(it -> !it.isEmpty())
        .ifPresent(it -> terminal.print("Comment: " + it));
    if (proposal.after().isPresent()) {
      List<Change> changes =
          new ArrayList<>(
              ModelDiff.of(
                  StoredVersion.model(proposal, "before"), StoredVersion.model(proposal, "after")));
      for (String set : proposal.descriptors().keySet()) {
        How how = How.valueOf(proposal.descriptors().text(set).toUpperCase(Locale.ROOT));
        changes.add(new Change(how, "descriptor", set, List.of()));
      }
      DiffCommand.print(terminal, output, changes);
      if (!proposal.status().equals("open")) {
        terminal.print(
            "To revise it, get its text with 'distric proposal show %d --source'.".formatted(id));
        return;
      }
      List<String> outdated = proposal.outdated();
      terminal.print(
          outdated.isEmpty()
              ? "It can be approved until %s.".formatted(proposal.json().text("expires_at"))
              : "It cannot be approved, because %s has changed since the proposal. Send the change again."
                  .formatted(outdated.getFirst()));
    }
  }

  private static String source(Proposal proposal) throws CliException {
    String lack =
        proposal.after().isPresent()
            ? "has more than 1 MiB; read the field 'after' with -o json"
            : "is %s, and its text is not kept; approved changes are in 'distric catalog diff'"
                .formatted(proposal.status());
    return CliException.required(
            proposal.afterSource().orElse(null), "proposal " + proposal.id() + " " + lack)
        .stripTrailing();
  }

  /** Tells the author of a change if it waits for approval, and returns the exit code. */
  static int tellIfWaitingForApproval(Terminal terminal, Optional<Proposal> proposal) {
    if (proposal.isPresent()) {
      terminal.printError(
          ("the change is not in force: it waits for the approval of a second person. Somebody else"
                  + " with the role approver can apply it with 'distric proposal approve %d'")
              .formatted(proposal.get().id()));
    }
    return proposal.isPresent() ? ExitCode.FINDINGS : ExitCode.OK;
  }
}
