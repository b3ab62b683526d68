package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Hovers;
import io.distric.dsl.editor.assist.Proposal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EndpointProposalsTest {

  private static final String URI = "file:///a.distric";
  private static final String TEXT =
      """
      endpoint shop { verify stripe(secret("s")) }
      rule r { when from_endpoint("shop") and name == "shop" stop }
      test "t" { given from shop { a: 1 } expect match r }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `endpoint e { verify `          | basic bearer github hmac_sha256 shopify slack standard_webhooks stripe svix
          `endpoint e { each `            | body
          `endpoint e { id `              | header
          `rule a { when from_endpoint(`  | shop
          `rule a { when from_endpoint("` | shop
          `test "u" { given from `        | shop
          """)
  void shouldProposeSchemesAndEndpoints(String begun, String labels) {
    String text = TEXT + begun;

    Completer.Completion found = Completer.complete(workspace(text), URI, text.length(), Set.of());

    assertEquals(
        labels, found.proposals().stream().map(Proposal::label).collect(Collectors.joining(" ")));
  }

  @Test
  void shouldExplainAScheme() {
    String text = Hovers.at(workspace(TEXT), URI, TEXT.indexOf("tripe")).orElseThrow().markdown();

    assertTrue(text.contains("Stripe-Signature"), text);
  }

  private static Workspace workspace(String text) {
    return new Workspace(Map.of(URI, new Document(text)), Map.of(), List.of());
  }
}
