package io.distric.verticle.outgoing;

import static io.distric.verticle.outgoing.RawPartner.DATA;
import static io.distric.verticle.outgoing.RawPartner.END_STREAM;
import static io.distric.verticle.outgoing.RawPartner.GOAWAY;
import static io.distric.verticle.outgoing.RawPartner.body;
import static io.distric.verticle.outgoing.RawPartner.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.task.http.HttpTasks;
import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.verticle.outgoing.RawPartner.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class Http2ResponsesTest {

  private static SSLContext certificate;

  @AutoClose private final RawPartner partner = new RawPartner(certificate);

  Http2ResponsesTest() throws IOException {}

  @BeforeAll
  static void createCertificate(@TempDir Path dir) throws Exception {
    certificate = HttpTasks.tls(dir, "ip:127.0.0.1");
  }

  @Test
  void shouldSkipInterimAnswersAndEmptyFrames() throws Exception {
    // given
    var response = partner.send("POST");
    Peer peer = partner.acceptHttp2();
    int stream = peer.nextStream();

    // when
    for (String status : List.of("100", "102", "103", "199", "201")) {
      peer.headers(stream, 0, ":status", status);
    }
    for (String part : List.of("o", "", "", "", "", "k")) {
      peer.frame(DATA, 0, stream, part);
    }
    peer.headers(stream, END_STREAM, "sum", " 1");

    // then
    assertEquals("ok", body(response));
    assertEquals(201, response.get().status());
  }

  @ParameterizedTest
  @CsvSource({
    "a,              ' b',   b",
    "a,              'b\t',  b",
    "a,              'b\rc', b c",
    "te,             gzip,   gzip",
    "content-length, 2,      2",
    "content-length, 1,      1",
    "content-length, -1,     -1",
    "content-length, ' +2',  +2"
  })
  void shouldReadUntidyHeaders(String name, String value, String expected) throws Exception {
    // given
    var response = partner.send("POST");
    Peer peer = partner.acceptHttp2();
    int stream = peer.nextStream();

    // when
    peer.headers(stream, 0, ":status", "200", name, value);
    peer.frame(DATA, END_STREAM, stream, "ok");

    // then
    assertEquals("ok", body(response));
    assertEquals(List.of(expected), response.get().headers().allValues(name));
  }

  @ParameterizedTest
  @CsvSource({
    "200,     content-length, 3",
    "private, a,              b",
    "200,     :private,       b",
    "200,     [private],      b"
  })
  void shouldCallAnInvalidAnswerInvalid(String status, String name, String value) throws Exception {
    // given
    var response = partner.send("POST");
    Peer peer = partner.acceptHttp2();
    int stream = peer.nextStream();

    // when
    peer.headers(stream, 0, ":status", status, name, value);
    if (name.equals("content-length")) {
      peer.frame(DATA, END_STREAM, stream, "ok");
    }

    // then
    Failure failure = failure(response);
    assertEquals(Reason.INVALID_ANSWER, failure.reason(), failure::toString);
    assertFalse(failure.getMessage().contains("private"), failure::toString);
  }

  @Test
  void shouldRepeatARequestThatTheSecondGoAwayDeclaresUnprocessed() throws Exception {
    // given
    var response = partner.send("POST");
    Peer leaving = partner.acceptHttp2();
    leaving.nextStream();

    // when
    leaving.frame(GOAWAY, 0, 0, "\177\377\377\377\0\0\0\0");
    leaving.frame(GOAWAY, 0, 0, "\0\0\0\0\0\0\0\0");

    // then
    Peer next = partner.acceptHttp2();
    next.headers(next.nextStream(), END_STREAM, ":status", "200");
    assertEquals(200, response.get().status());
  }
}
