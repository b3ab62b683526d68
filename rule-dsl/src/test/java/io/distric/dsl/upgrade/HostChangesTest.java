package io.distric.dsl.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.workflow.text.ChosenServer;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostChangesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "${BANK}/${input.v}"               | url                 | written
          "${secret("base")}/${input.v}"     | url                 | written
          BANKS[input.v]                     | url                 | written
          "https://a.test?${raw(input.v)}"   | url                 | written
          "https:/${raw(input.v)}"           | url                 | ''
          input.v                            | url                 | ''
          input.v                            | BANK                | http://bank:8080
          input.v                            | BANKS[name]         | http://a https://b
          input.v                            | url ?? BANK         | http://bank:8080
          input.v                            | "${BANK}/${n + 1}"  | http://bank:8080
          input.v                            | raw(BANK)           | http://bank:8080
          input.v ?? BANK                    | url                 | http://bank:8080
          "${BANK}${raw(input.v)}"           | url                 | http://bank:8080
          "http://${raw(input.v)}:81/a"      | "crm"               | http://crm:81
          "${raw(message.bank.url)}/a"       | url                 | http://set
          """)
  void shouldFindTheOriginsThatAuthorsPassOn(String url, String passed, String origins) {
    Model model =
        model(
            """
            const BANK = "http://bank:8080"
            const BANKS = { a: "http://a/x", b: "https://B:443" }
            rule s { when n > 0  set bank = { url: "http://set" } }
            rule r { when n > 0  run w { v: %s } }
            workflow w { task t: http.get { url: %s } }
            """
                .formatted(passed, url));

    assertEquals(
        origins,
        ChosenServer.in(model).stream()
            .map(it -> String.join(" ", it.written().stream().sorted().toList()))
            .findFirst()
            .orElse("written"));
  }

  @Test
  void shouldNameTheSettingForEachException() {
    Model model =
        model(
            """
            endpoint shop { verify github(secret("hook"))  roles ["billing"] }
            rule r { when n > 0  run fixed { v: "http://a" } }
            workflow fixed { task t: http.get { url: input.v } }
            workflow open { task t: http.get { url: input.v } }
            workflow signed { task t: http.get { url: input.v, query: { a: secret("key") } } }
            """);

    assertEquals(
        List.of(
            "execute.privateHosts: HOST",
            "execute.privateHosts: HOST",
            "secrets.hosts: key=HOST",
            "ingest.endpointRoles: billing"),
        HostChanges.in(model).stream().map(BehaviourChange::remedy).toList());
  }

  @Test
  void shouldListATaskThatGetsWrittenHostsAndHostsFromData() {
    Model model =
        model(
            """
            rule a { when n > 0  run w { v: "http://a" } }
            rule b { when n > 1  run w { v: url } }
            workflow w { task t: http.get { url: input.v, query: { a: secret("key") } } }
            """);

    assertEquals(
        List.of(
            "task 't' takes its host from data if it is not http://a, and sends no secret unless"
                + " the workers list the host"),
        HostChanges.in(model).stream().map(BehaviourChange::change).toList());
  }

  private static Model model(String source) {
    var read = new SourceReader().read(new SourceText("a.distric", source));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
