package io.distric.api;

import io.distric.codec.JsonText;
import io.distric.codec.JsonText.Name;
import io.distric.dsl.match.Violation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Writes receipts as JSON. */
public final class ReceiptJson {

  private static final Name INDEX = new Name("index");
  private static final Name MESSAGE_ID = new Name("message_id");
  private static final Name STATUS = new Name("status");
  private static final Name DUPLICATE = new Name("duplicate");
  private static final Name CATALOG_VERSION = new Name("catalog_version");
  private static final Name MATCHED = new Name("matched");
  private static final Name REPLY = new Name("reply");
  private static final Name INSTANCES = new Name("instances");
  private static final Name PARTITION = new Name("partition");
  private static final Name POSITION = new Name("position");

  private ReceiptJson() {}

  public static void write(JsonText out, Receipt receipt) {
    out.object();
    fields(out, receipt);
    out.endObject();
  }

  /** Writes the fields of a receipt into an object that the caller opens and closes. */
  public static void fields(JsonText out, Receipt receipt) {
    out.name(MESSAGE_ID).text(receipt.messageId());
    out.name(STATUS).text(receipt.status());
    out.name(DUPLICATE).bool(receipt.duplicate());
    out.name(CATALOG_VERSION).number(receipt.catalogVersion());
    out.name(MATCHED).texts(receipt.matched());
    if (receipt.reply() != null) {
      out.name(REPLY).raw(receipt.reply().getBytes(StandardCharsets.UTF_8));
    }
    out.name(INSTANCES).ids(receipt.instances());
    starts(out, receipt.starts());
    out.name(PARTITION).number(receipt.partition());
    out.name(POSITION).text(receipt.position().isEmpty() ? null : receipt.position());
    violations(out, receipt.violations(), receipt.inputViolations());
    if (!receipt.signals().isEmpty()) {
      actions(out, "signals", receipt.signals(), false);
      actions(out, "cancellations", receipt.signals(), true);
    }
  }

  private static void starts(JsonText out, List<StartReceipt> starts) {
    if (!starts.isEmpty()) {
      out.name("starts").list();
      for (StartReceipt start : starts) {
        out.object().name("workflow_id").text(start.workflow());
        out.name("status").text(start.effect().word());
        if (start.effect().isRepeated() || start.inputDiffers()) {
          out.name("input_differs").bool(start.inputDiffers());
        }
        out.name("workflow_instance_id").id(start.instance()).endObject();
      }
      out.endList();
    }
  }

  private static void actions(JsonText out, String name, List<SignalReceipt> all, boolean cancels) {
    List<SignalReceipt> actions = all.stream().filter(it -> it.cancels() == cancels).toList();
    if (!actions.isEmpty()) {
      out.name(name).list();
      actions.forEach(action -> action(out, action));
      out.endList();
    }
  }

  private static void action(JsonText out, SignalReceipt action) {
    out.object().name("workflow_id").text(action.workflow());
    if (!action.cancels()) {
      out.name("signal").text(action.name());
    }
    out.name("status").text(action.status().word());
    if (!action.cancels()) {
      out.name("workflow_instance_id").text(Objects.toString(action.instance(), null));
    }
    out.optional("reason", action.reason());
    SignalReceipt.Counts counts = action.counts();
    if (counts != null) {
      out.name("reached").number(counts.reached()).name("refused").number(counts.refused());
    }
    out.endObject();
  }

  /** Writes the field {@code violations}, unless there are none. */
  static void violations(JsonText out, List<Violation> violations, List<InputViolation> ofInputs) {
    if (!violations.isEmpty() || !ofInputs.isEmpty()) {
      out.name("violations").list();
      for (Violation violation : violations) {
        out.object().name("pointer").text(violation.pointer());
        out.name("reason").text(violation.reason()).endObject();
      }
      for (InputViolation violation : ofInputs) {
        out.object().name("pointer").text(violation.pointer());
        out.name("reason").text(violation.reason());
        out.name("workflow_id").text(violation.workflow()).endObject();
      }
      out.endList();
    }
  }

  /**
   * Writes the fields of one result of a batch into an object that the caller opens and closes.
   *
   * @param index position of the message in its batch
   */
  public static void itemFields(JsonText out, int index, Reply reply, String instance) {
    out.name(INDEX).number(index);
    switch (reply) {
      case Receipt receipt -> fields(out, receipt);
      case Problem problem -> {
        out.name(STATUS).text("refused");
        out.name("error");
        ProblemJson.write(out, problem, instance);
      }
    }
  }
}
