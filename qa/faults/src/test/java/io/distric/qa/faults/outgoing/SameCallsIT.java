package io.distric.qa.faults.outgoing;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same HTTP tasks with the previous release and today's jar, and compares both sides. */
@Tag("all")
final class SameCallsIT {

  /** They run with HTTP/1.1 and with HTTP/2. */
  private static final String OF_EACH_VERSION =
      """
      http.get { url: "@url" }
      http.get { url: "@url/a b/ä/../%2F//?x=[1]#part", query: { q: ["ü &", 2] } }
      http.get { url: "@url/?", headers: { "User-Agent": "shop", Cookie: ["a=1", "b=2"], E: "" } }
      http.get { url: "@url/", headers: { A: " b ", "Proxy-Authorization": secret("password") } }
      http.get { url: "@url/long?n=9000", headers: { "Accept-Encoding": "gzip" } }
      http.post { url: "@url/", body: { name: "Zoë" } } with { idempotency_key: "!key 1" }
      http.post { url: "@url/", body: "" } with { idempotency_key: "!Zoë" }
      http.post { url: "@url/" } with { idempotency_key: "!€" }
      http.put { url: "@url/", form: { a: "x y" } }
      http.patch { url: "@url/?status=204", body: "<a/>", headers: { "content-type": "text/xml" } }
      http.delete { url: "@url/?status=404", ok: [404] }
      http.head { url: "@url/" }
      http.options { url: "@url/" }
      notify.webhook { url: "@url/", text: "hello" }
      http.get { url: "@url/?status=304" }
      http.post { url: "@url/?status=401" }
      http.post { url: "@url/?status=503" } with { retry: 0 }
      http.post { url: "@url/moved?status=301" }
      http.post { url: "@url/moved?status=302" }
      http.post { url: "@url/moved?status=302", ok: [302] }
      http.post { url: "@url/moved?status=303&to=http://127.0.0.1:@closed/" }
      http.post { url: "@url/moved?status=308", body: [1], headers: { Key: secret("password") } }
      http.get { url: "@url/moved?status=302&to=http://other.test:@plain/", headers: { A: "b" } }
      http.get { url: "@url/circle" }
      http.get { url: "@url/long?n=100000" }
      http.post { url: "@url/long?n=3000000" }
      http.post { url: "@url/reset" }
      """;

  private static final String OTHERS =
      """
      http.get { url: "https://localhost:@tls/" }
      http.get { url: "https://127.0.0.1:@h2/" }
      http.post { url: "https://other.test:@h2/" }
      http.get { url: "http://pay_api:@plain/" }
      http.get { url: "https://pay_api:@h2/" }
      http.get { url: "http://me:pw@127.0.0.1:@plain/", headers: { Host: "other.test" } }
      http.get { url: "http://127.0.0.1:@plain/", headers: { Connection: "close" } }
      http.get { url: "http://127.0.0.1:@plain/", headers: { "a b": "c" } }
      http.post { url: "http://127.0.0.1:99999/" }
      http.post { url: "http://127.0.0.1:@closed/" }
      http.post { url: "http://unknown.test:@plain/" }
      http.post { connection: "oauth", path: "/a" }
      http.post { connection: "oauth", path: "/b?status=401" }
      http.post { connection: "mutual", path: "/" }
      http.post { connection: "hasty", path: "/silent" }
      http.post { connection: "hasty", path: "/stalled" }
      http.get { url: "http://127.0.0.1:@untidy/nothing" }
      """;

  private static final List<String> BOTH_SCHEMES =
      List.of(
          "http.post { url: \"http://localhost:@plain/a?b\", headers: { \"Proxy-A\": \"b\" } }",
          "http.post { url: \"https://127.0.0.1:@h2/a?b\", headers: { \"Proxy-A\": \"b\" } }");

  private final Path dir;
  @AutoClose private final Partner partner;

  SameCallsIT(@TempDir Path dir) throws Exception {
    this.dir = dir;
    this.partner = new Partner(dir.resolve("partner"));
  }

  @Test
  void shouldSendTheSameRequestsAndReportTheSameEnds() throws Exception {
    // given
    List<String> tasks = new ArrayList<>();
    for (String url : List.of("http://127.0.0.1:@plain", "https://partner.test:@h2")) {
      OF_EACH_VERSION.replace("@url", url).lines().forEach(tasks::add);
    }
    OTHERS.lines().forEach(tasks::add);
    Partner.UNTIDY.keySet().stream()
        .sorted()
        .forEach(
            path -> tasks.add("http.delete { url: \"http://127.0.0.1:@untidy" + path + "\" }"));

    // when
    String seen = compare(tasks).toString();

    // then
    for (String part : List.of("HTTP_2 POST", "\"ok\":true", "too_large", "Bearer issued-token")) {
      assertTrue(seen.contains(part), part);
    }
  }

  @Test
  void shouldUseTheProxyOfTheJvm() throws Exception {
    try (Tinyproxy proxy = new Tinyproxy(dir)) {
      // when
      List<String> seen =
          compare(
              BOTH_SCHEMES,
              "-Dhttp.proxyHost=127.0.0.1",
              "-Dhttp.proxyPort=" + proxy.port,
              "-Dhttps.proxyHost=127.0.0.1",
              "-Dhttps.proxyPort=" + proxy.port,
              "-Dhttp.nonProxyHosts=");

      // then
      assertTrue(seen.getFirst().contains("tinyproxy"), seen::toString);
      assertTrue(seen.getLast().startsWith("completed"), seen::toString);
      proxy.awaitLog("): CONNECT 127.0.0.1", 2);
    }
  }

  @Test
  void shouldRefuseTheSameAddresses() throws Exception {
    // when
    List<String> seen = compare(BOTH_SCHEMES, "--set=execute.httpPrivateAllowed=false");

    // then
    seen.forEach(end -> assertTrue(end.contains("forbidden") && end.endsWith("[]"), end));
  }

  private List<String> compare(List<String> tasks, String... options) throws Exception {
    List<String> released = observe("distric.fault.jar", tasks, options);
    List<String> today = observe("distric.jar", tasks, options);
    assertAll(
        IntStream.range(0, tasks.size())
            .mapToObj(n -> () -> assertEquals(released.get(n), today.get(n), tasks.get(n))));
    return today;
  }

  private List<String> observe(String property, List<String> tasks, String... options)
      throws Exception {
    String jar = System.getProperty(property);
    assertNotNull(jar, "run scripts/check outgoing");
    List<String> seen = new ArrayList<>();
    try (CallingNode node = new CallingNode(jar, dir.resolve(property), partner, tasks, options)) {
      for (String task : tasks) {
        seen.add(withoutWordsOfClient(node.run(task)) + " " + partner.takeRequests());
      }
    }
    return seen;
  }

  /** Some messages quote an exception of the client, or depend on which timer was first. */
  private static String withoutWordsOfClient(String end) {
    return end.replaceAll("the connection to | broke before the| sent an invalid", "")
        .replaceAll("(end of the )?answer: (\\\\.|[^\"])*", "answer")
        .replaceAll("(/ failed): (\\\\.|[^\"])*", "$1")
        .replaceAll("(\"code\":\"timeout\",\"message\":\")[^\"]*", "$1");
  }
}
