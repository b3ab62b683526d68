package io.distric.workflow.ledger;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.effects.RecordLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A random account: a loop that takes payments, books them, and adds them to a balance. Its later
 * versions rename and drop steps, fields and carried values. Each task sends its name as {@code
 * at}, and its round.
 */
final class Account implements Plot {

  static final int VERSIONS = 4;

  /** The amount of the payment that ends the loop. */
  static final long LAST = 1_000_000;

  /** Where the payments come from. */
  enum Source {
    SIGNAL,
    SIGNAL_IN_CHILD,
    QUEUE
  }

  /** The context of some steps. */
  private enum Around {
    NOTHING,
    CHILD,
    BLOCK
  }

  /**
   * The parts that can differ between the versions.
   *
   * @param carries whether the balance is carried. If not, a round reads it from the one before
   * @param balance the name of the carried value, or of the field
   * @param payment the id of the step that takes a payment
   * @param post the id of the step that books it
   * @param notes whether a round has a further task
   * @param counts whether the loop carries a second value
   */
  record Version(
      boolean carries, String balance, String payment, String post, boolean notes, boolean counts) {

    /** Returns the expression for the balance. */
    String value() {
      return carries ? "rounds." + balance : "(rounds.result.book." + balance + " ?? 0)";
    }

    boolean hasCount() {
      return carries && counts;
    }
  }

  final Source source;
  final RecordLimits limits;

  /** Whether the outermost instance has the balance in its state. */
  final boolean showsBalance;

  private final Around loopIsIn;
  private final Around postIsIn;
  private final int roundsMax;
  private final boolean pauses;
  private final boolean splits;
  private final List<Version> versions = new ArrayList<>();
  private final Map<Long, List<Workflow>> parsed = new HashMap<>();

  Account(SplittableRandom random, int level) {
    source = Source.values()[random.nextInt(3)];
    loopIsIn = Around.values()[random.nextInt(3)];
    postIsIn = Around.values()[random.nextInt(3)];
    showsBalance = loopIsIn == Around.NOTHING;
    RecordLimits standard = RecordLimits.STANDARD;
    limits =
        random.nextInt(25) == 0
            ? standard
            : new RecordLimits(1 + random.nextInt(2), random.nextInt(8), standard.keyBytesMax());
    roundsMax = random.nextInt(3) == 0 ? 5000 : limits.firstRuns() + 1 + random.nextInt(3);
    pauses = source == Source.QUEUE || random.nextBoolean();
    splits = random.nextBoolean();
    boolean canCarry = level >= 9;
    boolean carries = canCarry && random.nextInt(4) > 0;
    for (int i = 0; i < VERSIONS; i++) {
      versions.add(
          new Version(
              carries,
              random.nextBoolean() ? "balance" : "total",
              random.nextInt(5) > 0 ? "payment" : "income",
              random.nextInt(4) > 0 ? "post" : "settle",
              random.nextBoolean(),
              random.nextInt(3) == 0));
      carries |= canCarry && random.nextBoolean();
    }
  }

  Version version(int number) {
    return versions.get(number - 1);
  }

  @Override
  public Journal tell(Partition partition, SplittableRandom random, int firstLevel, int lastLevel) {
    return new AccountStory(this, partition, random).run(lastLevel);
  }

  @Override
  public String text(int number) {
    Version version = version(number);
    String close = "task close: bank.make { at: \"close\", balance: " + version.value() + " }";
    String state = "state { balance: " + version.value() + " }";
    String open = "task open: bank.make { at: \"open\" }";

    String main =
        switch (loopIsIn) {
          case NOTHING -> lines(open, loop(version, " after open"), close + " after rounds", state);
          case BLOCK ->
              lines(
                  open,
                  block("life", "after open", lines(loop(version, ""), close + " after rounds")));
          case CHILD ->
              lines(
                  open,
                  "workflow life: account after open",
                  "task end: bank.make { at: \"end\" } after life");
        };
    List<String> all = new ArrayList<>(List.of(workflow("main", main)));
    if (loopIsIn == Around.CHILD) {
      all.add(workflow("account", lines(loop(version, ""), close + " after rounds")));
    }
    if (source == Source.SIGNAL_IN_CHILD) {
      all.add(
          workflow(
              "receive",
              lines(
                  "wait got: signal(\"paid\")",
                  "task ack: bank.make { at: \"ack\", step: input.step, round: input.round, amount:"
                      + " got.result.amount } after got",
                  "output { amount: got.result.amount, parts: got.result.parts }")));
    }
    if (postIsIn == Around.CHILD) {
      all.add(
          workflow(
              "booking",
              "task %s: bank.make { at: \"%<s\", round: input.round, fee: input.fee, amount: input.amount, before: input.before }"
                  .formatted(version.post)));
    }
    return String.join("", all);
  }

  private String loop(Version version, String after) {
    String amount = version.payment + ".result.amount";
    List<String> steps = new ArrayList<>();
    if (version.carries) {
      steps.add("carry " + version.balance + ": 0 then " + version.value() + " + " + amount);
    }
    if (version.hasCount()) {
      steps.add("carry taken: 0 then rounds.taken + 1");
    }
    steps.add(
        switch (source) {
          case SIGNAL -> "wait " + version.payment + ": signal(\"paid\")";
          case SIGNAL_IN_CHILD ->
              "workflow %s: receive { step: \"%<s\", round: rounds.round }"
                  .formatted(version.payment);
          case QUEUE -> task(version.payment, "take", "");
        });
    steps.add(task("fee", "fee", "") + " after " + version.payment);
    steps.add(
        post(
            version,
            "fee: fee.result.fee ?? 0, amount: " + amount + ", before: " + version.value()));
    if (version.notes) {
      steps.add(task("note", "note", ", amount: " + amount) + " after " + version.payment);
    }
    if (splits) {
      steps.add("foreach each: part in " + version.payment + ".result.parts after fee {");
      steps.add(
          lines(
                      task("share", "share", ", id: part.id, share: part.share"),
                      task("mail", "mail", ", id: part.id"))
                  .indent(2)
              + "}");
    }
    if (!version.carries) {
      steps.add(
          "task book: core.echo { %s: %s + %s } after fee"
              .formatted(version.balance, version.value(), amount));
    }
    String head =
        "repeat rounds: until %s >= %d%s with { max: %d%s } {"
            .formatted(
                version.carries ? version.value() : amount,
                LAST,
                after,
                roundsMax,
                pauses ? ", every: 1s" : "");
    return lines(head, String.join("\n", steps).indent(2) + "}");
  }

  private String post(Version version, String fields) {
    String task = task(version.post, version.post, ", " + fields);
    return switch (postIsIn) {
      case NOTHING -> task + " after fee";
      case CHILD -> "workflow booking: booking { round: rounds.round, " + fields + " } after fee";
      case BLOCK -> block("hold", "after fee", task);
    };
  }

  private static String task(String id, String name, String fields) {
    return "task %s: bank.make { at: \"%s\", round: rounds.round%s }".formatted(id, name, fields);
  }

  private static String block(String id, String after, String steps) {
    return lines(
        "wait %s: signal(\"stop\") %s with { ends_with_steps: true } while {".formatted(id, after),
        steps.indent(2) + "}");
  }

  private static String workflow(String id, String steps) {
    return "workflow " + id + " {\n" + steps.indent(2) + "}\n";
  }

  private static String lines(String... lines) {
    return String.join("\n", lines);
  }

  /** Returns the definitions of a version, that of the outermost workflow first. */
  List<Entry.Definition> definitions(int version) {
    return workflows(version).stream()
        .map(it -> new Entry.Definition(it.id(), version, EngineRig.bytes("{}")))
        .toList();
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return workflows(definition.version()).stream()
        .filter(it -> it.id().equals(definition.workflow()))
        .findFirst()
        .orElseThrow();
  }

  private List<Workflow> workflows(long version) {
    return parsed.computeIfAbsent(version, _ -> TestWorld.read(text((int) version)));
  }
}
