package io.distric.conformance;

import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.CheckSecrets;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.SecretProblems;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Secrets: the worker reads them, and keeps their values out of its reports. */
final class SecretCases {

  static final List<Case> ALL =
      List.of(
          new Case("secrets", "a task gets secrets from files and variables", SecretCases::values),
          new Case("secret-masking", "reports and logs have no secret", SecretCases::masking),
          new Case("secret-read", "no workflow goes on with a masked value", SecretCases::read),
          new Case("secret-missing", "a missing secret fails the attempt", SecretCases::missing),
          new Case("secret-check", "the worker says which secrets it lacks", SecretCases::check));

  private static final String MASK = "***";

  private SecretCases() {}

  private static void values(Trial trial) {
    JsonMap result = trial.start(Workflow.SECRET_LOG, Map.of("text", "*** is ")).result();
    String reversed = new StringBuilder("*** is " + Lane.SECRET_IN_FILE).reverse().toString();
    Expect.equal("the text backwards", reversed, result.get("reversed"));

    // The data is masked only if the task got the same value as its secret.
    Run echo = trial.start(Workflow.SECRET_ECHO, Map.of("value", Lane.SECRET_IN_VARIABLE));
    Expect.equal("the result", Map.of("a/b~", List.of(MASK, MASK)), echo.result().get("value"));
  }

  private static void masking(Trial trial) {
    byte[] secret = Lane.SECRET_IN_FILE.getBytes(StandardCharsets.UTF_8);
    String base64 = Base64.getEncoder().withoutPadding().encodeToString(secret);
    String hex = HexFormat.of().formatHex(secret);
    Run logged = trial.start(Workflow.SECRET_LOG, Map.of("text", base64 + "= " + hex + " "));
    Run failed = trial.start(Workflow.SECRET_FAIL, Map.of());
    Run thrown = trial.start(Workflow.SECRET_THROW, Map.of());
    for (Run run : List.of(logged, failed, thrown)) {
      String report = run.report().toString();
      Expect.contains("the report", MASK, report);
      for (String form : List.of(Lane.SECRET_IN_FILE, base64, hex)) {
        Expect.that(!report.contains(form), "a report without " + form, report);
      }
    }
    Expect.equal("the message", MASK, failed.failure("refused", 1));
    Expect.that(
        !trial.worker().output().contains(Lane.SECRET_IN_FILE),
        "no secret in the output of the worker",
        Lane.SECRET_IN_FILE);
  }

  private static void read(Trial trial) {
    String secret = Lane.SECRET_IN_VARIABLE;
    List<Map<String, ?>> changed =
        List.of(
            Map.of("used", secret),
            Map.of("used", List.of(Map.of("ref", "ch-" + secret))),
            Map.of("used", Map.of(secret, 1)),
            Map.of("shown", Map.of("ref", "ch-" + secret)));
    for (Map<String, ?> value : changed) {
      String message =
          trial.start(Workflow.SECRET_READ, Map.of("value", value)).failure("effect_unknown", 1);
      Expect.contains("the message", "value.data." + value.keySet().iterator().next(), message);
    }

    // Data can have asterisks, and an output can hide a whole secret.
    Map<String, ?> harmless = Map.of("used", "***1", "shown", secret, "other", "ch-" + secret);
    Run run = trial.start(Workflow.SECRET_READ, Map.of("value", harmless));
    Map<String, ?> masked = Map.of("used", "***1", "shown", MASK, "other", "ch-" + MASK);
    Expect.equal("the result", Map.of("data", masked, "key", MASK), run.result().get("value"));
  }

  private static void missing(Trial trial) {
    Run run = trial.start(Workflow.SECRET_MISSING, Map.of());
    Expect.contains("the message", "nowhere", run.failure("secret_missing", 1));
    Report report = run.report();
    Expect.that(report.getFailed().getRetryable(), "a retryable failure", report);
  }

  private static void check(Trial trial) {
    trial.worker();
    CheckSecrets.Builder question =
        CheckSecrets.newBuilder()
            .setId(17)
            .addAllNames(List.of("in_file", "in-variable", "nowhere"));
    trial.proxy().send(0, CoordinatorMessage.newBuilder().setCheckSecrets(question));
    SecretProblems answer =
        trial.find(
            "the worker answers CheckSecrets",
            () -> trial.proxy().traffic().secretProblems().stream().findFirst());
    Expect.equal("id", question.getId(), answer.getId());
    Expect.equal("the secrets with problems", Set.of("nowhere"), answer.getProblemsMap().keySet());
  }
}
