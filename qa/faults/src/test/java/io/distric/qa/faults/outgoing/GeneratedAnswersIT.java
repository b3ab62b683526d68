package io.distric.qa.faults.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the same untidy answers to the last release and to today's jar. Each answer that the
 * release reads rightly must be read rightly today, and no answer may disturb the request behind
 * it.
 */
@Tag("all")
final class GeneratedAnswersIT {

  private static final String OPTIONS =
      " { url: message.url, ok: [200, 201, 401] } with { timeout: 5s, retry: { attempts: 1 } }";
  private static final String POST = "http.post" + OPTIONS;
  private static final String HEAD = "http.head" + OPTIONS;

  private final Path dir;
  @AutoClose private final Partner partner;

  /** The tasks that got the generated answer and the tidy one behind it. */
  private record Ends(JsonObject first, JsonObject second) {}

  GeneratedAnswersIT(@TempDir Path dir) throws Exception {
    this.dir = dir;
    this.partner = new Partner(dir.resolve("partner"));
  }

  @Test
  void shouldReadEachAnswerThatTheReleaseHasRead() throws Exception {
    // given
    SplittableRandom random = Seed.random();
    List<GeneratedAnswer> answers =
        IntStream.range(0, Cases.of(300, 1500))
            .mapToObj(
                n -> n % 3 == 0 ? GeneratedAnswer.http2(random) : GeneratedAnswer.http1(random))
            .toList();

    // when
    List<Ends> previous = observe("distric.fault.jar", answers);
    List<Ends> today = observe("distric.jar", answers);

    // then
    List<String> faults = new ArrayList<>();
    int compared = 0;
    for (int n = 0; n < answers.size(); n++) {
      GeneratedAnswer answer = answers.get(n);
      JsonObject first = today.get(n).first;
      if (isRight(answer, previous.get(n).first)) {
        compared++;
        boolean named = !answer.refusal().isEmpty() && first.encode().contains(answer.refusal());
        if (!isRight(answer, first) && !named) {
          faults.add(answer + " gives " + first);
        }
      }
      if (!has(today.get(n).second, 200, AnsweringServer.SECOND)) {
        faults.add(answer + " gives the next request " + today.get(n).second);
      }
    }
    System.out.println("The release has read " + compared + " of " + answers.size());
    assertEquals("", String.join("\n", faults));
    assertTrue(compared > answers.size() / 2, "the release has read only " + compared);
  }

  private List<Ends> observe(String property, List<GeneratedAnswer> answers) throws Exception {
    String jar = System.getProperty(property);
    assertNotNull(jar, "run scripts/check outgoing");
    SSLContext tls = partner.serverContext();
    try (CallingNode node =
        new CallingNode(jar, dir.resolve(property), partner, List.of(POST, HEAD))) {
      node.call(POST, partner.withPorts("https://127.0.0.1:@h2/"));
      return Concurrently.map(answers, answer -> observe(node, answer, tls));
    }
  }

  private static Ends observe(CallingNode node, GeneratedAnswer answer, SSLContext tls)
      throws Exception {
    try (AnsweringServer server = new AnsweringServer(answer, tls)) {
      JsonObject first = node.call(answer.head() ? HEAD : POST, server.url()).task();
      server.answerTidily();
      return new Ends(first, node.call(POST, server.url()).task());
    }
  }

  private static boolean isRight(GeneratedAnswer answer, JsonObject task) {
    return has(task, answer.status(), answer.head() ? "null" : GeneratedAnswer.BODY);
  }

  private static boolean has(JsonObject task, int status, String body) {
    return task.getValue("result") instanceof JsonObject result
        && result.getInteger("status") == status
        && String.valueOf(result.getValue("body")).equals(body);
  }
}
