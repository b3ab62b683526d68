package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.config.CoordinateConfig;
import io.distric.protocol.EvaluatedBatch;
import io.distric.replica.ReplicaGroup;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.LeaderRoute.Target;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the route with leaders whose replies the test chooses. A message id is one letter. */
final class LeaderRouteTest {

  private static final Target OLD = new Target(false, "old");
  private static final Target NEW = new Target(false, "new");

  private static final Problem NOT_LEADING =
      Problem.withoutLeader("this node does not lead replicated log 'tasks-0'");

  private final Script script = new Script();
  private final List<Runnable> timers = new ArrayList<>();
  private LeaderRoute route = route();

  @Test
  void shouldPassRefusedMessagesToTheNewLeaderBeforeNewerOnes() {
    // given
    openTo(OLD);
    submit("ab");
    submit("c");
    script.leader = NEW;
    submit("d");
    script.refuse("c", NOT_LEADING);
    tick();
    assertEquals(List.of("old:ab", "old:c"), script.events);

    // when
    script.refuse("ab", NOT_LEADING);
    tick();
    script.refuse("ab", NOT_LEADING);
    tick();
    script.accept("ab");

    // then
    assertEquals(List.of("old:ab", "old:c", "new:ab", "new:ab", "new:c", "new:d"), script.events);
  }

  @Test
  void shouldKeepTheOrderWithinABatchThatWasReturnedInParts() {
    // given
    script.leader = Target.HERE;
    submit("abc");
    tick();
    Work.Messages work = script.sent("abc");
    script.leader = Target.NONE;

    // when
    assertTrue(route.takeBack(new CommandQueue.Slice(work, 2, 3), NOT_LEADING));
    assertTrue(route.takeBack(new CommandQueue.Slice(work, 1, 2), NOT_LEADING));
    tick();
    script.leader = NEW;
    tick();
    tick();
    script.accept("b");

    // then
    assertEquals(List.of("here:abc", "new:b", "new:c"), script.events);
  }

  @Test
  void shouldNotRepeatAMessageThatMayHaveBeenAcceptedOrWasRefusedForAnotherReason() {
    // given
    openTo(OLD);
    submit("a");
    submit("b");

    // when
    script.refuse("a", ProblemCode.OUTCOME_UNKNOWN.unknown("the connection broke", 1));
    script.refuse("b", ProblemCode.NOT_READY.retry("the cluster is held", 1));
    script.leader = NEW;
    tick();

    // then
    assertEquals(List.of("old:a", "old:b", "503:a", "503:b"), script.events);
    assertTrue(route.isIdle());
  }

  @Test
  void shouldNotWaitForEverForALeaderThatHangs() {
    // given
    openTo(OLD);
    submit("a");
    script.leader = NEW;

    // when
    submit("b");
    for (int i = 0; i < 100; i++) {
      tick();
    }

    // then
    assertEquals(List.of("old:a", "new:b"), script.events);
  }

  @Test
  void shouldNotWaitForASilentLeaderAlsoAfterARefusedTrial() {
    // given
    openTo(OLD);
    submit("a");
    script.silent = "old";
    submit("b");

    // when
    script.leader = NEW;
    submit("c");
    tick();
    script.refuse("b", NOT_LEADING);
    tick();
    script.accept("b");

    // then
    assertEquals(List.of("old:a", "new:b", "new:b", "new:c"), script.events);
  }

  @Test
  void shouldNotRepeatAnOvertakenMessageWhenTheSilentLeaderWakesUp() {
    // given
    openTo(OLD);
    submit("a");
    script.silent = "old";
    script.leader = NEW;
    submit("b");
    tick();
    script.accept("b");

    // when
    script.silent = "none";
    script.refuse("a", NOT_LEADING);
    tick();

    // then
    assertEquals(List.of("old:a", "new:b", "503:a"), script.events);
    assertTrue(route.isIdle());
  }

  @Test
  void shouldSendHeldMessagesFirstWhenAnOverdueLeaderAnswers() {
    // given
    openTo(OLD);
    script.silent = "old";
    submit("a");
    tick();
    assertEquals(List.of(), script.events);

    // when
    script.silent = "none";
    submit("b");

    // then
    assertEquals(List.of("old:a", "old:b"), script.events);
  }

  @Test
  void shouldWaitForASilentLeaderThatStillLeads() {
    // given
    openTo(OLD);
    submit("a");
    submit("b");
    script.silent = "old";

    // when
    script.refuse("b", NOT_LEADING);
    tick();

    // then
    assertEquals(List.of("old:a", "old:b"), script.events);
  }

  @Test
  void shouldStopHoldingWhenTheMajorityIsLost() {
    // given
    submit("a");
    tick();
    assertEquals(List.of(), script.events);

    // when
    script.majority = false;
    tick();
    submit("b");

    // then
    assertEquals(List.of("503:a", "503:b"), script.events);
  }

  @Test
  void shouldRefuseMessagesThatWereHeldTooLong() {
    // given
    route = route("coordinate.proposalTimeout", "1ms");
    submit("a");

    // when
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!route.isIdle() && System.nanoTime() - deadline < 0) {
      tick();
    }

    // then
    assertEquals(List.of("503:a"), script.events);
  }

  @Test
  void shouldLimitTheNumberAndTheBytesOfHeldMessages() {
    for (String[] limit :
        List.of(
            new String[] {"coordinate.queueMax", "2"},
            new String[] {"coordinate.openBytesMax", "2Mi"})) {
      // given
      route = route(limit);
      script.events.clear();

      // when
      submit("ab");
      submit("c");

      // then
      assertEquals(List.of("429:c"), script.events, limit[0]);
    }
  }

  private LeaderRoute route(String... setting) {
    CoordinateConfig config =
        ConfigLoader.with(
                setting.length == 0
                    ? Map.of("coordinate.proposalTimeout", "10m")
                    : Map.of(setting[0], setting[1]))
            .coordinate();
    CoordinateMeters meters = new CoordinateMeters(new SimpleMeterRegistry(), 0, Tracing.OFF);
    return new LeaderRoute(
        timers::add, script, new HeldRequests(config, meters), script, config.proposalTimeout());
  }

  private void openTo(Target leader) {
    script.leader = leader;
    submit("x");
    tick();
    script.accept("x");
    script.events.clear();
  }

  private void tick() {
    List<Runnable> due = List.copyOf(timers);
    timers.clear();
    due.forEach(Runnable::run);
  }

  private void submit(String ids) {
    List<Command.AcceptMessage> messages =
        ids.chars().mapToObj(id -> message(Character.toString(id))).toList();
    long[] correlations = new long[messages.size()];
    Arrays.setAll(correlations, ids::charAt);
    route.submit(new EvaluatedBatch("ingest", 0, 1, correlations, messages, 0, List.of(), null));
  }

  private static Command.AcceptMessage message(String id) {
    return new Command.AcceptMessage(
        "client",
        id,
        0,
        null,
        null,
        0,
        1,
        List.of(),
        new byte[1 << 20],
        FieldChanges.NONE,
        List.of(),
        List.of(),
        TaggedFields.NONE);
  }

  /** The log and the leaders. Notes what they receive, and what clients get as an error. */
  private final class Script implements LeaderRoute.Leaders, ReplicaGroup {
    private final List<String> events = new ArrayList<>();
    private final Map<String, Work.Messages> sent = new HashMap<>();
    private final Map<String, Runnable> answered = new HashMap<>();
    private Target leader = Target.NONE;
    private boolean majority = true;
    private String silent = "none";

    Work.Messages sent(String ids) {
      return Objects.requireNonNull(sent.get(ids), ids);
    }

    void accept(String ids) {
      Objects.requireNonNull(answered.remove(ids), ids).run();
    }

    void refuse(String ids, Problem problem) {
      refuse(sent(ids), problem);
      accept(ids);
    }

    @Override
    public void refuse(Work work, Problem problem) {
      if (!route.takeBack(new CommandQueue.Slice(work, 0, work.size()), problem)) {
        events.add(problem.status() + ":" + ids(work));
      }
    }

    private static String ids(Work work) {
      StringBuilder ids = new StringBuilder();
      work.commands().forEach(it -> ids.append(((Command.AcceptMessage) it).messageId()));
      return ids.toString();
    }

    @Override
    public Target current() {
      return leader;
    }

    @Override
    public boolean isIdleHere() {
      return true;
    }

    @Override
    public void sendHere(Work.Messages work) {
      if (leader.here()) {
        events.add("here:" + ids(work));
        sent.put(ids(work), work);
      } else {
        refuse(work, NOT_LEADING);
      }
    }

    @Override
    public void forward(Work.Messages work, Target target, Runnable onAnswered) {
      events.add(target.node() + ":" + ids(work));
      sent.put(ids(work), work);
      answered.put(ids(work), onAnswered);
    }

    @Override
    public void send(
        Work.Operations work, Target target, Consumer<Problem> onRefused, Runnable onAnswered) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean expectsLeader() {
      return majority;
    }

    @Override
    public boolean isOverdue(String member) {
      return isSilent(member);
    }

    @Override
    public boolean isSilent(String member) {
      return member.equals(silent);
    }

    @Override
    public String name() {
      return "tasks-0";
    }

    @Override
    public CompletableFuture<Object> submit(byte[] entry) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Status status() {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> takeSnapshot() {
      throw new UnsupportedOperationException();
    }
  }
}
