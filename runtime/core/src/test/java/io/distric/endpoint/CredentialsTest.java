package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.config.SecretsConfig;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.secret.Secrets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CredentialsTest {

  private static final Map<String, String> SECRETS =
      Map.of("DISTRIC_SECRET_NEW", "s3cret", "DISTRIC_SECRET_OLD", "old:pä");

  /** The text in angle brackets is sent in Base64. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bearer | Bearer s3cret       | verified
          bearer | bEARER   s3cret     | verified
          bearer | Bearer old:pÃ¤      | verified
          bearer | Bearer s3cre        | wrong_credentials
          bearer | Bearer s3crets      | wrong_credentials
          bearer | Bearer S3CRET       | wrong_credentials
          bearer | Bearer              | no_credentials
          bearer | Bearers3cret        | no_credentials
          bearer | s3cret              | no_credentials
          bearer | Basic <ann:s3cret>  | no_credentials
          bearer | ''                  | no_credentials
          basic  | Basic <ann:s3cret>  | verified
          basic  | basic <ann:old:pä>  | verified
          basic  | Basic <bob:s3cret>  | wrong_credentials
          basic  | Basic <ann:>        | wrong_credentials
          basic  | Basic <s3cret>      | wrong_credentials
          basic  | Basic ann:s3cret    | no_credentials
          basic  | Bearer s3cret       | no_credentials
          """)
  void shouldAcceptOnlyOneOfTheTwoSecrets(String scheme, String header, String expected) {
    // given
    String sent =
        Pattern.compile("<(.*)>")
            .matcher(header)
            .replaceAll(it -> Base64.getEncoder().encodeToString(it.group(1).getBytes(UTF_8)));

    // when
    String outcome = "verified";
    try {
      verify(endpoint(scheme), SECRETS, sent);
    } catch (EndpointRefusal e) {
      outcome = e.reason().word();
      assertEquals(401, e.problem().status());
      assertFalse(e.problem().detail().contains("s3cre"), e.problem().detail());
    }

    // then
    assertEquals(expected, outcome);
  }

  @Test
  void shouldVerifyNothingWithEmptySecrets() {
    Map<String, String> empty = Map.of("DISTRIC_SECRET_NEW", "");

    EndpointRefusal refusal =
        assertThrows(
            EndpointRefusal.class, () -> verify(endpoint("basic"), empty, "Basic YW5uOg=="));

    assertEquals(EndpointRefusal.Reason.NO_SECRET, refusal.reason());
  }

  private static void verify(Endpoint endpoint, Map<String, String> variables, String header)
      throws EndpointRefusal {
    EndpointKeys.read(endpoint, new Secrets(new SecretsConfig("", ""), variables, List.of()))
        .join()
        .verify(Credentials.read(endpoint, Map.of("Authorization", header)::get), new byte[0], 0);
  }

  private static Endpoint endpoint(String scheme) {
    String text =
        "endpoint e { verify %s(%ssecret(\"new\"), secret(\"old\")) }"
            .formatted(scheme, scheme.equals("basic") ? "\"ann\", " : "");
    SourceText source = new SourceText("a.distric", text);
    return EndpointSettings.of(new SourceReader().read(source).model().endpoints().getFirst());
  }
}
