package io.distric.conformance;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.model.AccessKey;
import io.distric.client.model.Status;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Released;
import io.distric.grpc.v1.Report;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** How the process of a worker starts and ends. */
final class ProcessCases {

  static final List<Case> ALL =
      List.of(
          new Case("grace", "after SIGTERM, tasks finish or are released", ProcessCases::grace),
          new Case("stop-undo", "a task that a stop has interrupted is undone", ProcessCases::undo),
          new Case(
              "stubborn",
              "a task that ignores cancellation keeps its slot, but not the process",
              ProcessCases::stubborn),
          new Case("tls", "the worker connects with its certificate", ProcessCases::tls),
          new Case("tls-untrusted", "an unknown authority is refused", ProcessCases::untrusted),
          new Case(
              "tls-expired",
              "the worker says that its certificate has expired",
              ProcessCases::expired),
          new Case("host-name", "the worker names its machine", ProcessCases::hostName),
          new Case("wrong-key", "a wrong key ends the worker", ProcessCases::wrongKey),
          new Case("revoked-key", "a revoked key ends the worker", ProcessCases::revokedKey));

  private static final long SHORT_MILLIS = 2000;
  private static final Pattern TLS_ERROR =
      Pattern.compile("certificat|handshake", Pattern.CASE_INSENSITIVE);

  private ProcessCases() {}

  private static void grace(Trial trial) {
    ChildProcess worker = trial.worker();
    Run ordinary = trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    Run once = trial.start(Workflow.WAIT_AT_MOST_ONCE, Trial.FOREVER_MILLIS).awaitStart();
    Run brief = trial.start(Workflow.WAIT, SHORT_MILLIS).awaitStart();
    worker.signal("TERM");
    trial.hello("with 0 slots", hello -> hello.getSlots() == 0);
    Report late = brief.order().forOtherTask(trial.lane().newFile(), 0).send().report();
    Expect.released(late, Released.Progress.PROGRESS_REFUSED);

    Expect.equal("the exit code", 0, worker.awaitExit());
    ReportCases.expectOneRun(brief);
    Expect.released(ordinary.report(), Released.Progress.PROGRESS_BEGUN);
    Expect.equal("the code for at_most_once", "worker_lost", once.report().getFailed().getCode());
  }

  private static void undo(Trial trial) {
    ChildProcess worker = trial.worker();
    Run run = trial.start(Workflow.WAIT_UNDONE, Trial.FOREVER_MILLIS).awaitStart();

    worker.signal("TERM");
    Expect.equal("the exit code", 0, worker.awaitExit());
    Expect.released(run.report(), Released.Progress.PROGRESS_BEGUN);
    run.instance().cancel("its worker has stopped");
    trial.startWorker(Map.of());
    trial.awaitConnected();

    trial.await(
        "the undo completes",
        () ->
            run.instance().get().tasks().stream()
                .anyMatch(it -> it.step().equals("back") && it.status() == Status.COMPLETED));
  }

  private static void stubborn(Trial trial) {
    ChildProcess worker = trial.worker();
    Run run = trial.start(Workflow.STUBBORN, Trial.FOREVER_MILLIS).awaitStart();
    Order cancelled = run.order().forOtherTask(trial.lane().newFile(), Trial.FOREVER_MILLIS).send();
    Predicate<Hello> both =
        hello -> ConnectionCases.type(hello, "conformance.stubborn").getRunning() == 2;
    trial.hello("that counts two running tasks", both);
    cancelled.send(cancelled.message().addCancel(cancelled.assignment().getTask()));
    cancelled.awaitHandled();
    trial.proxy().traffic().clearHellos();
    trial.hello("that still counts the cancelled task", both);

    worker.signal("TERM");
    Expect.equal("the exit code", 0, worker.awaitExit());
    Expect.released(run.report(), Released.Progress.PROGRESS_BEGUN);
  }

  private static void tls(Trial trial) {
    SecureNode node = trial.suite().secureNode();
    Client client = node.coordinator().client();
    client.catalog().apply(Definition.language(Workflow.catalog(trial.lane().name())));
    AccessKey key = node.coordinator().createWorkerKey(trial.lane().name());
    trial.startWorker(node.variables(key.secret().orElseThrow(), true));
    Map<String, String> input = Map.of("value", "encrypted");
    Run run = trial.start(client, Workflow.ECHO, input, trial.lane().newFile());
    Expect.equal("the result", input, run.result());
  }

  private static void untrusted(Trial trial) {
    SecureNode node = trial.suite().secureNode();
    AccessKey key = node.coordinator().createWorkerKey(trial.lane().name() + "-untrusted");
    ChildProcess worker = trial.startWorker(node.variables(key.secret().orElseThrow(), false));
    trial.await(
        "the worker prints an error with the word 'certificate' or 'handshake'",
        () -> TLS_ERROR.matcher(worker.output()).find());
    String name = trial.lane().workerName();
    Expect.that(
        node.coordinator().client().workers().list().stream()
            .noneMatch(it -> it.name().equals(name)),
        "that the worker does not connect",
        name);
  }

  private static void expired(Trial trial) {
    SecureNode node = trial.suite().secureNode();
    AccessKey key = node.coordinator().createWorkerKey(trial.lane().name() + "-expired");
    ChildProcess worker = trial.startWorker(node.expiredVariables(key.secret().orElseThrow()));
    trial.await("the worker prints 'expired at'", () -> worker.output().contains("expired at"));
  }

  private static void hostName(Trial trial) {
    trial.worker();
    trial.hello("with a host name", hello -> !hello.getResources().getHostName().isEmpty());
  }

  private static void wrongKey(Trial trial) {
    expectRefusal(trial.startWorker(Map.of("DISTRIC_KEY", "a-wrong-one-0123456789")));
  }

  private static void revokedKey(Trial trial) {
    AccessKey key = trial.suite().coordinators().createWorkerKey(trial.lane().name() + "-revoked");
    ChildProcess worker = trial.startWorker(Map.of("DISTRIC_KEY", key.secret().orElseThrow()));
    trial.start(Workflow.WAIT, Trial.FOREVER_MILLIS).awaitStart();
    trial.client().access().revokeKey(key.id());
    expectRefusal(worker);
  }

  private static void expectRefusal(ChildProcess worker) {
    int code = worker.awaitExit();
    Expect.that(code != 0, "an exit code other than 0", code);
    Expect.contains("the output", "key", worker.output().toLowerCase(Locale.ROOT));
  }
}
