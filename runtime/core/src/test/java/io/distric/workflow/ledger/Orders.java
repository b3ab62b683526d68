package io.distric.workflow.ledger;

import io.distric.command.Entry;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.workflow.TestWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random workflow that takes some payments, and leaves others unused. Only its second version
 * waits for the signal {@code corrected}.
 */
final class Orders implements Plot {

  private static final List<String> WAITS =
      List.of(
          "wait ID: signal(\"paid\")",
          "wait ID: signal(\"paid\") with { timeout: 10m, optional: true }",
          "wait ID: signal(\"paid\") with { timeout: 10m }",
          "wait ID: signal(\"paid\") with { where: ID.result.n % 2 == 0, timeout: 10m, optional:"
              + " true }",
          "wait ID: signal(\"paid\") with { timeout: 10m } on timeout { task remind_ID: mail.send"
              + " }",
          "wait ID: approval(\"reviewed\") with { roles: [\"finance\"], timeout: 10m, optional:"
              + " true }",
          """
          repeat loop_ID: until loop_ID.round == 2 with { max: 3 } {
            wait ID: signal("paid")
            task book_ID: bank.book
          }\
          """,
          "workflow child_ID: part {}");

  final boolean isOnce;

  private final List<String> steps = new ArrayList<>();
  private final List<List<Workflow>> versions;

  Orders(SplittableRandom random) {
    isOnce = random.nextBoolean();
    for (int i = random.nextInt(4); i >= 0; i--) {
      steps.add("task do_" + i + ": bank.book");
      steps.add(WAITS.get(random.nextInt(WAITS.size())).replace("ID", "take_" + i));
    }
    versions = List.of(TestWorld.read(text(1)), TestWorld.read(text(2)));
  }

  Model model() {
    return new SourceReader().read(new SourceText("orders.distric", text(1))).model();
  }

  @Override
  public String text(int version) {
    String last =
        version == 1
            ? ""
            : "wait take_last: signal(\"corrected\") with { timeout: 10m, optional: true }\n";
    return """
    workflow main {
      key input.order with { %s }
      steps {
    %s  }
    }
    workflow part {
      steps {
        task prepare: bank.book
        wait take_part: signal("paid")
      }
    }
    """
        .formatted(
            isOnce ? "once: 30d" : "on_running: \"skip\"",
            (String.join("\n", steps) + "\ntask ship: bank.book\n" + last).indent(4));
  }

  @Override
  public Journal tell(Partition partition, SplittableRandom random, int firstLevel, int lastLevel) {
    return new OrderStory(this, partition, random).run(lastLevel);
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return versions.get((int) definition.version() - 1).stream()
        .filter(it -> it.id().equals(definition.workflow()))
        .findFirst()
        .orElseThrow();
  }
}
