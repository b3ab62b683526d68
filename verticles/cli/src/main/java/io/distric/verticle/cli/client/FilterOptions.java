package io.distric.verticle.cli.client;

import io.distric.client.InstanceFilter;
import io.distric.verticle.cli.session.CliException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select workflow instances in a list, or the tasks of these instances. */
final class FilterOptions {

  static final String END_REASON =
      "Only instances that have ended for this reason, such as finish:declined, step:charge, rule"
          + " or accident.";

  @Option(names = "--status", description = "Only these statuses, such as running,failed.")
  private @Nullable String status;

  @Option(names = "--workflow", description = "Only instances of this workflow.")
  private @Nullable String workflow;

  @Option(names = "--rule", description = "Only instances that this rule started.")
  private @Nullable String rule;

  @Option(
      names = "--message",
      description = "Only instances that the message with this id started.")
  private @Nullable String message;

  @Option(names = "--business-key", description = "Only instances with this business key.")
  private @Nullable String businessKey;

  @Option(
      names = "--label",
      paramLabel = "NAME:VALUE",
      description = "Only instances with this label. Repeat the option to require several.")
  private @Nullable List<String> labels;

  @Option(
      names = "--error-code",
      description = "Only instances that failed with this error code, such as timeout.")
  private @Nullable String errorCode;

  @Option(names = "--end-reason", paramLabel = "KIND[:NAME]", description = END_REASON)
  private @Nullable String endReason;

  @Option(
      names = "--created-from",
      paramLabel = "TIME",
      description =
          "Only instances created at this time or later: 24h, 2026-01-31, or 2026-01-31T08:00:00Z.")
  private @Nullable String createdFrom;

  @Option(
      names = "--created-before",
      paramLabel = "TIME",
      description = "Only instances created before this time.")
  private @Nullable String createdBefore;

  @Option(
      names = "--parent",
      paramLabel = "ID",
      description = "Only the child workflows and loop elements of this instance.")
  private @Nullable String parent;

  @Option(
      names = "--waiting-for",
      paramLabel = "SIGNAL",
      description = "Only instances with a step that waits for the signal with this name.")
  private @Nullable String waitingFor;

  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Only instances with this id, or whose business key or label begins with TEXT.")
  private @Nullable String search;

  @Option(
      names = "--needs-attention",
      description =
          "Only instances that have failed, keep failing, or lack a worker. With =false: the"
              + " others.")
  private @Nullable Boolean needsAttention;

  @Option(
      names = "--paused",
      description = "Only instances that wait for the end of a pause. With =false: the others.")
  private @Nullable Boolean paused;

  @Option(
      names = "--stranded-effects",
      description =
          "Only instances from before 3.0.0 in which a failed optional child or loop has left"
              + " effects. With =false: the others.")
  private @Nullable Boolean stranded;

  /** Returns the filter. The node checks the statuses, and explains their errors. */
  InstanceFilter filter() throws CliException {
    return labelled()
        .where("status", status)
        .workflow(workflow)
        .rule(rule)
        .message(message)
        .businessKey(businessKey)
        .errorCode(errorCode)
        .endReason(endReason)
        .where("created_from", PastMessages.fixed("--created-from", createdFrom))
        .where("created_before", PastMessages.fixed("--created-before", createdBefore))
        .parent(parent)
        .search(search)
        .where("needs_attention", Objects.toString(needsAttention, null))
        .where("paused", Objects.toString(paused, null))
        .where("stranded_effects", Objects.toString(stranded, null))
        .waitingFor(waitingFor);
  }

  private InstanceFilter labelled() throws CliException {
    InstanceFilter filter = InstanceFilter.ALL;
    for (String label : labels == null ? List.<String>of() : labels) {
      String[] parts = label.split(":", 2);
      if (parts.length < 2) {
        throw CliException.usage(
            "--label needs NAME:VALUE, such as customer:c-7, not '%s'".formatted(label));
      }
      filter = filter.label(parts[0], parts[1]);
    }
    return filter;
  }

  /** Returns the workflow for a command that cannot apply the other options. */
  @Nullable String onlyWorkflow(String command) throws CliException {
    if (hasMoreThanWorkflow()) {
      throw CliException.usage("'%s' can select instances only with --workflow".formatted(command));
    }
    return workflow;
  }

  /** Returns whether none of the options was given. */
  boolean isEmpty() {
    return workflow == null && !hasMoreThanWorkflow();
  }

  private boolean hasMoreThanWorkflow() {
    return Stream.of(
            needsAttention,
            paused,
            stranded,
            status,
            search,
            labels,
            rule,
            message,
            businessKey,
            errorCode,
            endReason,
            createdFrom,
            createdBefore,
            parent,
            waitingFor)
        .anyMatch(Objects::nonNull);
  }

  boolean selectsWaits() {
    return waitingFor != null;
  }

  @Nullable String workflow() {
    return workflow;
  }

  @Nullable String businessKey() {
    return businessKey;
  }

  String requiredWorkflow() throws CliException {
    return CliException.required(workflow, "add the workflow of the instance: --workflow ID");
  }
}
