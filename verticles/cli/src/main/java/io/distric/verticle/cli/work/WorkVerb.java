package io.distric.verticle.cli.work;

import io.distric.verticle.cli.verbs.VerbSpec;

/** A verb of {@code distric instance} or {@code distric task}. */
public sealed interface WorkVerb {

  /** The verbs of {@code distric instance}. */
  enum OfInstance implements WorkVerb {
    @VerbSpec(
        description = "Lists instances, newest first.",
        options = "node output filter --with-state --limit --cursor",
        example = "--workflow order --status failed")
    list,

    @VerbSpec(
        description = "Shows an instance and its tasks.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    show,

    @VerbSpec(
        description = "Shows what an instance waits for, and its attempts.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    why,

    @VerbSpec(
        description = {
          "Stops an instance.",
          "Undoes its tasks if the workflow has compensate. 'distric bulk cancel' selects"
              + " instances by a filter."
        },
        arguments = "ID",
        options = "node output --reason --now --dry-run --accept-effects",
        example = "\"$id\" --reason 'ordered twice'")
    cancel,

    @VerbSpec(
        description = {"Continues a failed instance.", "It can skip or complete the failed step."},
        arguments = "ID",
        options =
            "node output data --from --skip --complete --dry-run --accept-effects"
                + " --accept-unrecorded-effects",
        optionTexts = "--body Result of the step in --complete.",
        example = "\"$id\" --skip notify")
    retry,

    @VerbSpec(
        description = {
          "Starts an ended instance again, with the same or a new input.",
          "Its tasks run again; only --undo undoes their effects first. Detached instances"
              + " stay."
        },
        arguments = "ID",
        options =
            "node output data --undo --keep-detached --resend-signals --dry-run --accept-effects",
        optionTexts = "--body The whole new input; default: the old one.",
        example = "\"$id\" -f input.json --undo")
    restart,

    @VerbSpec(
        description = {
          "Sends the signal NAME to an instance.",
          "Give either the ID of the instance, or --workflow and --business-key."
        },
        arguments = "[ID] NAME",
        options =
            "node output data --workflow --business-key --idempotency-key --step --wait-state",
        optionTexts = "--body Payload of the signal; default: {}.",
        example = "paid --workflow order --business-key o-17")
    signal,

    @VerbSpec(
        description = {
          "Moves an instance to a corrected version of its workflow.",
          "Give either the ID of the instance, or --workflow and --all."
        },
        arguments = "[ID]",
        options =
            "node output --workflow --all --to --run --carry --retry --dry-run"
                + " --accept-effects --accept-unrecorded-effects",
        example = "--workflow order --all --dry-run")
    move,
    @VerbSpec(
        description = {
          "Runs all undos of a failed instance.",
          "It ignores the point of no return. The instance ends as cancelled."
        },
        arguments = "ID",
        options = "node output --dry-run --accept-effects",
        example = "\"$id\" --dry-run")
    undo,

    @VerbSpec(
        description = "Counts the open instances and dead letters of each workflow.",
        options = "node output --workflow",
        refuses = "filter ARGUMENTS",
        example = "--workflow order")
    count,

    @VerbSpec(
        description = {
          "Prints the state of an instance as JSON.",
          "Needs --workflow and --business-key. 'distric instance show ID' also has the state."
        },
        options = "node --workflow --business-key",
        refuses = "ARGUMENTS",
        example = "--workflow order --business-key o-17")
    state
  }

  /** The verbs of {@code distric task}, except {@code run}. */
  enum OfTask implements WorkVerb {
    @VerbSpec(
        description = "Lists tasks, newest first.",
        options =
            "node output --worker --limit --cursor --status --workflow --rule --message"
                + " --business-key --label --error-code --created-from --created-before --parent"
                + " --waiting-for --search",
        refuses = "filter",
        example = "--worker w1")
    list,

    @VerbSpec(
        description = "Shows a task, and the lines that its attempts have logged.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    show,

    @VerbSpec(
        description = "Shows what a task waits for, and its attempts.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    why,

    @VerbSpec(
        description = {
          "Prints the lines that the attempts of a task have logged.",
          "'distric instance show ID -o json' has the ids of the tasks."
        },
        arguments = "ID",
        options = "node output --follow",
        example = "\"$id\" --follow")
    logs,

    @VerbSpec(
        description = "Lets an attempt that hangs count for no limit any longer.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    release
  }
}
