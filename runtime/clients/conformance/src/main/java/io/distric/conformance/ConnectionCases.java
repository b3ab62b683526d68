package io.distric.conformance;

import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Parameter;
import io.distric.grpc.v1.Signature;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.Welcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The streams of a worker, and the content of its Hello. */
final class ConnectionCases {

  static final List<Case> ALL =
      List.of(
          new Case("hello", "Hello has the name, slots and labels", ConnectionCases::hello),
          new Case("signature", "each stream begins with signatures", ConnectionCases::signature),
          new Case("members", "the worker follows the list of members", ConnectionCases::members),
          new Case("cut", "tasks continue when connections break", ConnectionCases::cut),
          new Case("silence", "a silent connection is replaced", ConnectionCases::silence),
          new Case(
              "one-way",
              "a connection that loses only the worker's bytes is replaced",
              ConnectionCases::oneWay),
          new Case("delay", "tasks run once over slow connections", ConnectionCases::delay),
          new Case("not-ready", "a temporary refusal is retried", ConnectionCases::notReady),
          new Case("successor", "a replaced cluster starts no task", ConnectionCases::successor),
          new Case(
              "unknown-message",
              "a message of an unknown kind is ignored",
              ConnectionCases::unknownMessage));

  private static final Duration DELAY = Duration.ofMillis(250);
  private static final int REFUSALS = 6;
  private static final Duration MARGIN = Duration.ofSeconds(1);
  private static final int TERMS_AHEAD = 100;

  private ConnectionCases() {}

  static TaskType type(Hello hello, String name) {
    return hello.getTaskTypesList().stream()
        .filter(type -> type.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the worker does not offer the task type " + name));
  }

  private static void hello(Trial trial) {
    trial.worker();
    Hello hello = trial.hello("on an open stream", _ -> true);
    Expect.equal("protocol", 1, hello.getProtocol());
    Expect.equal("worker", trial.lane().workerName(), hello.getWorker());
    Expect.equal("slots", Lane.SLOTS, hello.getSlots());
    Expect.equal("the slots of a type", Lane.SLOTS, type(hello, "conformance.wait").getSlots());
    Expect.equal("zone", Lane.ZONE, hello.getZone());
    Expect.equal("the label disk", "ssd", hello.getLabelsMap().get("disk"));
    Expect.that(!hello.getBoot().isEmpty(), "a value in boot", hello);
    for (Proxy.Stream stream : trial.proxy().streams()) {
      Expect.equal("boot on each stream", hello.getBoot(), stream.greeting().getBoot());
    }
  }

  private static void signature(Trial trial) {
    trial.worker();
    trial.cutAndAwaitStreams();
    for (Proxy.Stream stream : trial.proxy().streams()) {
      Signature signature = type(stream.greeting(), "conformance.typed").getSignature();
      Expect.equal(
          "the parameters of conformance.typed",
          Set.of(
              "text SHAPE_TEXT",
              "number SHAPE_NUMBER",
              "flag SHAPE_BOOLEAN",
              "items SHAPE_LIST",
              "fields SHAPE_MAP",
              "note SHAPE_TEXT optional"),
          signature.getParametersList().stream()
              .map(ConnectionCases::describe)
              .collect(Collectors.toSet()));
    }
  }

  private static String describe(Parameter parameter) {
    String optional = parameter.getRequired() ? "" : " optional";
    return parameter.getName() + " " + parameter.getShape() + optional;
  }

  private static void members(Trial trial) {
    trial.worker();
    int last = trial.proxy().wires().size() - 1;
    trial
        .proxy()
        .alter(
            (_, message) -> {
              if (message.hasWelcome()) {
                message.getWelcomeBuilder().removeCoordinators(Coordinators.name(last));
              }
            });
    trial.await(
        "the worker closes the stream to a coordinator that no Welcome names",
        () -> trial.proxy().streams().stream().noneMatch(it -> it.relay().coordinator() == last));
    trial.proxy().repair();
    trial.awaitConnected();
    trial.expectWorking();
  }

  private static void cut(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    trial.cutAndAwaitStreams();
    trial.expectWorking();
    run.expectMarks("started 1");
  }

  private static void silence(Trial trial) {
    Run run = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    expectNewConnections(trial, Wire::forget);
    run.expectMarks("started 1");
  }

  private static void oneWay(Trial trial) {
    trial.worker();
    expectNewConnections(trial, Wire::forgetWorker);
  }

  private static void expectNewConnections(Trial trial, Consumer<Wire> fault) {
    List<Relay> old = trial.proxy().streams().stream().map(Proxy.Stream::relay).toList();
    trial.proxy().wires().forEach(fault);
    trial.await(
        "the worker opens new connections to all coordinators",
        () ->
            trial.proxy().streams().stream().filter(it -> !old.contains(it.relay())).count()
                >= old.size());
    trial.expectWorking();
  }

  private static void delay(Trial trial) {
    trial.worker();
    trial.proxy().wires().forEach(wire -> wire.delay(DELAY));
    List.of(trial.start(Workflow.WAIT, 0), trial.start(Workflow.WAIT, DELAY.toMillis()))
        .forEach(ReportCases::expectOneRun);
  }

  private static void notReady(Trial trial) {
    trial.worker();
    trial.proxy().refuse();
    trial.proxy().wires().forEach(Wire::cut);
    trial.await("the worker keeps trying", () -> trial.proxy().refusals() >= REFUSALS);
    trial.proxy().repair();
    trial.expectWorking();
  }

  private static void successor(Trial trial) {
    Run run = trial.start(Workflow.WAIT, 0);
    Order old = run.order();
    ReportCases.expectOneRun(run);
    Order ahead = old.withTerm(old.term() + TERMS_AHEAD);
    ahead.awaitHandled();
    int next = (old.leader() + 1) % trial.proxy().wires().size();
    trial
        .proxy()
        .alter(
            (coordinator, message) -> {
              if (coordinator == next && message.hasAcknowledgement()) {
                // It only seems to lead, and a refused report can hold up the next ones.
                message.getAcknowledgementBuilder().setStored(true);
              } else if (coordinator == next && message.hasWelcome()) {
                Welcome.Builder welcome = message.getWelcomeBuilder();
                welcome
                    .addReplaces(welcome.getCluster())
                    .setCluster("next")
                    .addLeads(old.partition());
              }
            });
    trial.await(
        "a coordinator answers as the successor",
        () -> trial.proxy().streams().stream().anyMatch(it -> it.welcome().getReplacesCount() > 0));
    // The worker ignores this task if it remembers the higher term.
    new Order(trial, next, old.partition(), old.term(), old.assignment()).awaitHandled();
    trial.proxy().wires().get(next).close();
    Path marks = trial.lane().newFile();
    Order refused = ahead.forOtherTask(marks, 0);
    Expect.during(
        MARGIN,
        () -> {
          refused.send();
          Expect.that(marks.toFile().length() == 0, "no task of the replaced cluster", "a start");
        });
    trial.proxy().repair();
    trial.awaitConnected();
    trial.expectWorking();
  }

  private static void unknownMessage(Trial trial) {
    Run run = trial.start(Workflow.WAIT, 0);
    Order order = run.order();
    trial.proxy().send(order.leader(), CoordinatorMessage.newBuilder());
    order.awaitHandled();
    ReportCases.expectOneRun(run);
  }
}
