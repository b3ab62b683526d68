package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValuesInTextsTest {

  private static final String DECLARED =
      """
      const BASE = "https://h.example"
      const HOSTS = { eu: "https://eu.example" }
      const TABLE = "users"
      connection c { url BASE }
      connection csv { url BASE headers { "Content-Type": "text/csv" } }
      """;

  private static final String MAIL =
      "smtp.send { server: \"smtps://m.example\", from: \"a@b.example\", to: \"c@d.example\","
          + " subject: \"s\", text: \"t\", html: ";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
               | http.get { url: input.s }
               | http.get { url: BASE + "/" + input.s }
               | http.get { url: "${HOSTS[input.s]}/${input.s}" }
               | http.get { url: "${secret("base")}/${input.s}" }
               | http.get { url: "${raw(input.s)}/${input.s}" }
               | http.get { url: "https://h.example:${input.n}/${upper("id-${input.s}")}" }
               | http.get { connection: "c", path: input.s }
          R887 | http.get { url: "${input.s}/a" }
          R887 | http.get { url: input.s + input.s }
          R887 | http.get { url: input.n > 1 ? input.s : "https://${input.s}/a" }
          R887 | http.get { url: "https://${input.s}.example/a" }
          R887 | http.get { url: "${BASE}${input.s}" }
          R887 | http.get { url: "${secret("base")}${input.s}" }
          R887 | http.get { connection: "c", path: "${input.s}/a" }
          R888 | http.get { url: lower("${BASE}/${input.s}") }
          R888 | http.get { url: replace("https://h.example/{id}", "{id}", input.s) }
          R888 | http.get { url: "${BASE}/${replace(input.s, " ", "%20")}" }
          R888 | http.get { url: "${BASE}/?${join(filter(["a=${input.s}"], e => e != ""), "&")}" }
          R889 | http.get { url: "https://h.example/{{input.s}}" }
          R889 | http.get { url: "${BASE}/users/{id}/a" }
          R889 | http.get { connection: "c", path: "/a?id=$input.s" }
               | http.get { url: "${BASE}/a?$top=1&fields=posts{id}" }
               | MAIL "<a href='${input.s}' title='${input.s}'>${input.s}</a>" }
               | MAIL "<td width=${input.n} style='color: ${input.e}'>" }
               | MAIL raw(input.s) }
          R887 | MAIL input.s }
          R887 | MAIL "<td width=${input.s}>" }
          R887 | MAIL "<script>a = '${escape_xml(input.s)}'</script>" }
          R887 | MAIL "<a onclick='f(${input.s})'>" }
          R888 | MAIL "<p>${trim(escape_xml(input.s))}</p>" }
          """)
  void shouldRefuseOnlyValuesThatCanChangeAnAddressOrAPage(String code, String task)
      throws IOException {
    assertCode(code, task);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          R885 | http.post { url: BASE, body: "amount=5&note=${input.s}" }
          R885 | http.post { connection: "csv", path: "/", body: "a," + input.s }
          R885 | http.post { url: BASE, form: { payload: "{\\"text\\": \\"${input.s}\\"}" } }
          R885 | http.post { url: BASE, form: { ids: "[\\"${input.s}\\"]" } }
               | http.post { url: BASE, form: { title: "[${input.s}] is down [\\"a\\"]" } }
          R885 | http.post { url: BASE, multipart: { f: { body: "<a>${input.s}</a>" } } }
          R885 | http.post { url: BASE, body: { query: "{ user(id: ${input.s}) { name } }" } }
               | http.post { url: BASE, body: { query: "query { a(n: ${input.n}) }", b: "{${input.s}}" } }
          R885 | http.post { url: BASE, body: "{ a: ${input.s} }" }
          R885 | kafka.send { topic: "t", value: "${input.n};${input.s}" }
          R885 | mqtt.send { topic: "t", payload: "heat,room=${input.s} value=1" }
               | mqtt.send { topic: "t", payload: "${input.s}, you have 1,000 points" }
          R887 | smtp.send { server: "smtps://${input.s}", from: "a@b.example", to: input.s, subject: "s", text: "t" }
          R885 | kafka.send { topic: "t", value: "{\\"a\\": \\"${input.s}\\"}" }
          R885 | mqtt.send { topic: "a/${input.s}", payload: "{\\"a\\": " + input.s + "}" }
               | mqtt.send { topic: "t", payload: "{\\"a\\": ${input.n + 1}, \\"b\\": ${input.l}}" }
               | mqtt.send { topic: "t", payload: "Hello ${input.s}" }
               | http.post { url: BASE, body: "{\\"key\\": \\"${secret("key")}\\"}" }
               | sql.query { database: "d", sql: "select 1 from ${TABLE} limit ${input.n}" }
               | sql.query { database: "d", sql: "select ${join(map(input.l, e => "?"), ",")}" }
               | sql.query { database: "d", sql: "select 1 order by ${raw(input.s)}" }
          R889 | sql.query { database: "d", sql: "select 1 where id = '?'", values: [input.s] }
          R889 | sql.query { database: "d", sql: "select ?, ?", values: [1] }
          R889 | sql.transaction { database: "d", statements: [{ sql: "select ?" }] }
               | sql.query { database: "d", sql: "select 'a?', j ?? 'k', ? /* ? */ -- ?", values: [1] }
               | sql.query { database: "d", sql: "select $$?$$, ?", values: [1] }
               | sql.query { database: "d", sql: "select ?, ?", values: input.l }
          R417 | sql.query { database: "d", sql: "select 1-${input.n}" }
          R417 | sql.query { database: "d", sql: "select ${join(input.l, ",")}" }
          R417 | sql.query { database: "d", sql: "select '" + input.s + "'" }
          """)
  void shouldRefuseOnlyValuesThatCanChangeABodyOrAStatement(String code, String task)
      throws IOException {
    assertCode(code, task);
  }

  private void assertCode(String code, String task) throws IOException {
    String head =
        DECLARED + "workflow w { input { s: string n: int l: list<string> e: enum(\"a\", \"b\") } ";
    String step = "task t: " + task.replace("MAIL", MAIL);

    assertEquals(code == null ? "" : code, codes(head + step + " }"));
    assertEquals(code == null ? "" : code, codes(head + "steps { " + step + " } }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R888 | rule r { run w { u: "${BASE}/${id}" } } | | input.u
          R888 | rule r { let a = BASE + "/" + id  run w { u: a } } | | input.u
          R888 | macro at(x) = "${BASE}/${x}" rule r { run w { u: at(id) } } | | input.u
          R888 | rule r { set to = { u: "${BASE}/${id}" }  run w {} } | | message.to.u
          R888 | workflow p { steps { workflow a: w { u: "${BASE}/${input.id}" } } } | | input.u
          R888 | | task e: core.echo { u: "${BASE}/${input.id}" } | e.result.u
               | rule r { run w { u: "${BASE}/a" } } | | input.u
               | rule r { run w { u: link } } | | input.u
               | rule r { run w { u: "${BASE}/${raw(id)}" } } | | input.u
               | rule r { run w { u: "${BASE}/${id}" } } | | raw(input.u)
               | rule r { run w { u: "a/${id}" } } | | "${BASE}/${input.u}"
          """)
  void shouldRefuseAUrlThatIsBuiltBeforeItsTask(
      String code, String caller, String before, String url) throws IOException {
    String task = "task t: http.get { url: " + url + " }";
    String steps = before == null ? "%s" : "steps { " + before + " %s }";
    String source =
        "%s %s\nworkflow w { %s }"
            .formatted(DECLARED, caller == null ? "" : caller, steps.formatted(task));

    assertEquals(code == null ? "" : code, codes(source));
  }

  @Test
  void shouldNotTrustTheTypeOfAnInputThatIsNotChecked() throws IOException {
    String source =
        """
        workflow w {
          input { n: int }
          defaults { strict_input: false }
          task t: sql.query { database: "d", sql: "select 1 limit ${input.n}" }
        }
        """;

    assertEquals("R417", codes(source));
  }

  @Test
  void shouldFollowAUrlThroughLoops() throws IOException {
    String loop =
        """
        workflow w { steps {
          foreach all: u in map(input.ids, i => "https://h.example/${i}") {
            task t: http.get { url: u }
          }
        } }
        """;
    String pages =
        """
        workflow w { steps {
          repeat pages: until pages.round > 2 with { every: 0s, max: 9 } {
            carry next: "/a" then "/a?cursor=${page.result.body.cursor}"
            task page: http.get { connection: "c", path: pages.next }
          }
        } }
        """;

    assertEquals("R888", codes(loop));
    assertEquals("R888", codes(DECLARED + pages));
    assertEquals("", codes(DECLARED + pages.replace("page.result.body.cursor", "pages.round")));
  }

  @Test
  void shouldShowTheRightFormInYaml() throws IOException {
    String output =
        check(
            "a.yaml",
            """
            workflows:
              - id: w
                tasks:
                  - {id: t, task: http.get, params: {url: "${message.bank.url}/a"}}
                  - {id: u, task: http.get, params: {url: "${message.bank.url}/b"}}
            """);

    assertEquals(2, output.lines().filter(it -> it.contains("error R887")).count(), output);
    assertTrue(output.contains("write `raw(message.bank.url)` instead"), output);
  }

  @Test
  void shouldRefusePlaceholdersInYamlAndSayWhenItHasNotLookedForThem() throws IOException {
    String yaml =
        """
        workflows:
          - id: w
            tasks:
              - {id: t, task: http.get, params: {url: "https://h.example/{{input.id}}"}}
              - {id: u, task: sql.query, params: {database: d, sql: "select '?'", values: [1]}}
        """;

    String whole = check("a.yaml", yaml);
    String broken = check("a.yaml", yaml + "rules: 1");

    assertEquals(2, whole.lines().filter(it -> it.contains("error R889")).count(), whole);
    assertFalse(whole.contains("Further checks"), whole);
    assertTrue(broken.contains("Further checks run once these errors are corrected."), broken);
  }

  private String codes(String source) throws IOException {
    return Pattern.compile("error (R\\d+)")
        .matcher(check("a.distric", source))
        .results()
        .map(found -> found.group(1))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private String check(String name, String source) throws IOException {
    Path file = Files.writeString(folder.resolve(name), source);
    Console console = new Console();
    int exit = console.run("check -f " + file);
    String output = console.out() + console.err();
    assertEquals(output.contains("error R") ? 1 : 0, exit, output);
    return output;
  }
}
