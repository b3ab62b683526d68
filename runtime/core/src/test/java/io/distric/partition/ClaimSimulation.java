package io.distric.partition;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.partition.Claimant.Step;
import io.distric.workflow.EngineRig;
import io.distric.workflow.OnceKeys;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Applied.KeyQuestion;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three engines whose leaders want the same few keys, for messages and detached steps. Each applied
 * command and each read of one partition is an event, and the order of the events is random.
 *
 * <p>With faults, entries are lost, rounds run out of time, and new leaders appear. A former leader
 * carries on, and its entries still reach the log, which is worse than what Raft allows.
 */
final class ClaimSimulation {

  private static final int EVENTS_MAX = 20_000;
  private static final List<Workflow> WORKFLOWS =
      TestWorld.read(
          """
          workflow order { key input.id with { once: 1d }  wait end: signal("end") }
          workflow opening { workflow o: order { id: input.id } with { detached: true } }
          """);

  private final SplittableRandom random;
  private final boolean hasFaults;
  private final List<EngineRig> partitions = List.of(partition(), partition(), partition());
  private final List<Leader> leaders = new ArrayList<>();
  private final Set<String> wanted = new TreeSet<>();
  private final List<String> story = new ArrayList<>();

  /** A start that waits for the mark of its key. */
  private record Start(SoughtKey key, Function<String, Command> marked) {}

  private record Write(Command command, Runnable onApplied, Runnable onLost) {}

  ClaimSimulation(SplittableRandom random, boolean hasFaults) {
    this.random = random;
    this.hasFaults = hasFaults;
    IntStream.range(0, partitions.size()).forEach(it -> leaders.add(new Leader(it)));
  }

  private static EngineRig partition() {
    EngineRig rig = new EngineRig();
    rig.diskLanguage = null;
    WORKFLOWS.forEach(it -> rig.workflows.put(it.id(), it));
    rig.apply(KeyLimit.perPartition());
    return rig;
  }

  /** Returns a claim as an engine has stored it. */
  static KeyClaim stored(KeyClaim claim) {
    EngineRig rig = partition();
    rig.apply(claim.toCommand());
    return Objects.requireNonNull(rig.engine.onceKeys().claim());
  }

  /** Runs until all starts have arrived, and no leader has anything to do. */
  void run() {
    int starts = random.nextInt(2, 14);
    int gap = random.nextInt(2, 20);
    for (int event = 0; starts > 0 || leaders.stream().anyMatch(Leader::isBusy); event++) {
      assertTrue(event < EVENTS_MAX, () -> "the rounds do not end: " + story());
      Leader leader = leaders.get(random.nextInt(leaders.size()));
      if (starts > 0 && random.nextInt(gap) == 0) {
        leader.receive("m" + starts--, "k" + random.nextInt(4));
      } else if (leaders.size() < 7 && isFault(25)) {
        Leader next = new Leader(leader.partition);
        next.release();
        leaders.add(next);
      } else if (random.nextInt(4) == 0) {
        leader.applyNext();
      } else {
        leader.proceed();
      }
    }
  }

  private boolean isFault(int oneIn) {
    return hasFaults && random.nextInt(oneIn) == 0;
  }

  List<String> wanted() {
    return List.copyOf(wanted);
  }

  /** Returns the key of each instance of {@code order}, sorted. */
  List<String> started() {
    return partitions.stream()
        .flatMap(it -> EngineRig.open(it.engine).stream())
        .filter(it -> it.workflow().equals("order"))
        .map(it -> it.fields().textOrEmpty(Field.BUSINESS_KEY))
        .sorted()
        .toList();
  }

  String story() {
    return String.join("\n", story.subList(0, Math.min(story.size(), 300)));
  }

  private static Command.AcceptMessage message(String id, String workflow, String key) {
    TaggedFields fields =
        TaggedFields.NONE.with(
            Field.CHILD_WORKFLOWS, ChildWorkflows.of(Map.of("order", 1L)).toText());
    byte[] input = TestWorld.json("{'id':'" + key + "'}");
    Command.Run run = new Command.Run("rule", workflow, 1, input, Options.NONE, fields);
    return EngineRig.message("client", id, List.of(run), List.of());
  }

  private final class Leader {
    private final int partition;
    private final List<Start> waiting = new ArrayList<>();
    private final Queue<Write> log = new ArrayDeque<>();
    private final Queue<Integer> unread = new ArrayDeque<>();
    private final Map<Integer, UsedKey> uses = new HashMap<>();
    private final List<KeyClaim> claims = new ArrayList<>();
    private List<Start> round = List.of();
    private @Nullable Claimant claimant;

    Leader(int partition) {
      this.partition = partition;
    }

    boolean isBusy() {
      return claimant != null || !waiting.isEmpty() || !log.isEmpty();
    }

    void receive(String id, String key) {
      wanted.add(key);
      if (random.nextInt(3) == 0) {
        write(message(id, "opening", key), () -> {});
      } else {
        add(key, mark -> UsedKey.mark(message(id, "order", key), 0, mark));
      }
    }

    private void add(String key, Function<String, Command> marked) {
      note("wants " + key);
      waiting.add(new Start(sought(key), marked));
    }

    private static SoughtKey sought(String key) {
      return new SoughtKey("order", key, key, null);
    }

    private void write(Command command, Runnable then) {
      log.add(new Write(command, then, then));
    }

    void applyNext() {
      Write write = log.poll();
      if (write == null) {
        return;
      }
      if (isFault(20)) {
        note("loses an entry");
        write.onLost.run();
        return;
      }
      Applied applied = partitions.get(partition).apply(write.command);
      note("applies " + write.command.getClass().getSimpleName() + " " + applied.outcomes());
      for (KeyQuestion it : applied.keyQuestions()) {
        long hash = sought(it.key()).hash();
        add(it.key(), mark -> new Command.ResumeDetached(it.instance(), it.ordinal(), hash, mark));
      }
      // An entry can be applied although its leader is told that it has failed.
      (isFault(20) ? write.onLost : write.onApplied).run();
    }

    void proceed() {
      if (claimant == null && !waiting.isEmpty()) {
        round = List.copyOf(waiting);
        waiting.clear();
        // The clocks of the leaders differ.
        long rank = (story.size() + random.nextLong(30)) * partitions.size() + partition;
        claimant =
            new Claimant(round.stream().map(it -> it.key.hash()).toList(), rank, random::nextLong);
        carryOut(claimant, claimant.claim());
      } else if (claimant != null && !unread.isEmpty()) {
        read(unread.remove());
        if (unread.isEmpty()) {
          carryOut(claimant, claimant.next(uses.keySet(), claims, isFault(15)));
        }
      }
    }

    private void read(int other) {
      note("reads " + other);
      OnceKeys keys = partitions.get(other).engine.onceKeys();
      for (int i = 0; i < round.size(); i++) {
        UsedKey used = keys.find(round.get(i).key, EngineRig.START);
        if (used != null) {
          uses.put(i, used);
        }
      }
      Stream.ofNullable(keys.claim()).filter(_ -> other != partition).forEach(claims::add);
    }

    private void carryOut(Claimant current, Step step) {
      note(step.toString());
      switch (step) {
        case Step.Claim(KeyClaim claim) -> {
          Runnable stored =
              () -> {
                current.onStored(claim);
                look();
              };
          log.add(new Write(claim.toCommand(), stored, this::look));
        }
        case Step.Withdraw _ -> write(KeyClaim.RELEASE, this::look);
        case Step.Wait _ -> look();
        case Step.Finish finish -> finish(finish);
      }
    }

    private void look() {
      uses.clear();
      claims.clear();
      IntStream.range(0, partitions.size()).forEach(unread::add);
    }

    private void finish(Step.Finish finish) {
      for (int i = 0; i < round.size(); i++) {
        if (!finish.undecided().contains(i)) {
          UsedKey used = uses.get(i);
          String mark =
              used == null ? Objects.requireNonNull(finish.claim()).toMark() : used.toMark();
          write(round.get(i).marked.apply(mark), () -> {});
        }
      }
      claimant = null;
      release();
    }

    void release() {
      write(KeyClaim.RELEASE, () -> {});
    }

    private void note(String event) {
      story.add("leader " + leaders.indexOf(this) + " of " + partition + " " + event);
    }
  }
}
