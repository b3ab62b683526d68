package io.distric.architecture;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A forbidden call, and its replacement.
 *
 * @param use finds the call
 * @param where finds the paths of files in which the call is forbidden
 * @param except texts in the path of files in which the call is allowed
 * @param instead replacement
 */
record BannedUse(Pattern use, Pattern where, List<String> except, String instead) {

  static final List<BannedUse> ALL =
      List.of(
          ban(
              "^(Thread|TimeUnit\\.\\w+)\\.sleep\\(",
              "/src/test/",
              "await the condition with a deadline, or move the test clock"),
          ban(
              String.join(
                  "|",
                  "^seed\\(\\)",
                  "^seed\\(.*(nanoTime|currentTimeMillis|now|randomUUID)\\(",
                  "^(Math\\.random|ThreadLocalRandom\\.current|RandomGenerator\\.\\w+)\\([^()]*\\)$",
                  "^Collections\\.shuffle\\([^,]*\\)$",
                  "^[\\w.]+\\(\"distric\\.seed\""),
              "/src/test/",
              "take the seed from io.distric.qa.random.Seed",
              "/planted/",
              "/qa/random/",
              // Tests that run side by side must try different ports.
              "/FreePort",
              "/TestReplicas.java"),
          ban(
              "^System\\.currentTimeMillis\\(",
              "/src/main/",
              "take a java.time.InstantSource as a constructor parameter",
              "/verticle/launch/",
              "/verticle/cli/",
              "/verticle/cluster/",
              "/telemetry/"),
          ban(
              "^System\\.(out|err)$",
              "/src/main/",
              "log with SLF4J; only the command line prints",
              "/qa/progress/",
              "/peers/",
              "/task/host/",
              "/verticle/cli/",
              "/verticle/launch/",
              "/verticle/process/"),
          ban("^String\\.format\\((?!(Locale\\.)?ROOT)", "/src/main/", "give Locale.ROOT first"),
          ban(
              "^(new (java\\.util\\.)?Random\\($|Math\\.random\\()",
              "/src/main/",
              "take a java.util.random.RandomGenerator as a constructor parameter"),
          ban(
              "^new Thread\\($",
              "/src/main/",
              "name the thread: Thread.ofVirtual() or ofPlatform() with name(…)"),
          ban(
              "^synchronized$",
              "^verticles/.*src/main/",
              "confine the state to one context, so that it needs no lock",
              // Several threads share these two objects, and no context owns them.
              "/verticle/data/Opening.java",
              "/verticle/data/RetentionClock.java"),
          ban(
              "owner\\(\\)\\s*\\.eventBus\\(",
              "/src/main/",
              "this is the bus of the namespace default; take the bus from the verticle's vertx"),
          ban(
              "\\.getenv\\(",
              "/src/main/",
              "use io.distric.config",
              "/config/",
              "/clients/java-worker/",
              "/client/Client.java"));

  static List<Finding> check(JavaText file) {
    List<Finding> findings = new ArrayList<>();
    for (BannedUse banned : ALL) {
      if (banned.appliesTo(file.path())) {
        for (JavaText.Part part : file.uses()) {
          if (banned.use.matcher(part.text()).find()) {
            findings.add(banned.in(file, part));
          }
        }
      }
    }
    return findings;
  }

  private Finding in(JavaText file, JavaText.Part part) {
    String shown = part.text().lines().findFirst().orElse("");
    return new Finding(file.path(), part.line(), shown + " is banned here: " + instead);
  }

  private boolean appliesTo(String path) {
    // The fixtures are test code, although other modules use them.
    String role = path.replaceFirst("^(qa/\\w+)/src/main/", "$1/src/test/");
    return where.matcher(role).find() && except.stream().noneMatch(path::contains);
  }

  private static BannedUse ban(String use, String where, String instead, String... except) {
    return new BannedUse(Pattern.compile(use), Pattern.compile(where), List.of(except), instead);
  }
}
