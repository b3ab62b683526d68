package io.distric.verticle.outgoing;

import static io.distric.verticle.outgoing.RawPartner.OK;
import static io.distric.verticle.outgoing.RawPartner.body;
import static io.distric.verticle.outgoing.RawPartner.failure;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.verticle.outgoing.RawPartner.Peer;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class Http1ResponsesTest {

  private static final String STATUS = "HTTP/1.1 200 OK\r\n";
  private static final String CHUNKED = "Transfer-Encoding: chunked\r\n";
  private static final String CHUNKS = "\r\n1\r\no\r\n1\r\nk\r\n0\r\n\r\n";
  private static final String REST = "Content-Length: 2\r\n\r\nok";

  @AutoClose private final RawPartner partner = new RawPartner(null);

  Http1ResponsesTest() throws IOException {}

  static Stream<String> clear() {
    return Stream.of(
        OK,
        "\r\n" + OK,
        OK.replace("\r\n", "\n"),
        "HTTP/1.1 100 Go\r\n\r\nHTTP/1.1 102 Wait\r\n\r\n" + OK,
        STATUS + "Content-Length: 2\r\n" + REST,
        STATUS + CHUNKED + CHUNKS,
        STATUS + CHUNKED + "\r\n002;a=\"b\r\nok\r\n0;c\r\n\r\n",
        STATUS + CHUNKED + "\r\n2\r\nok\r\n0\r\nSum: 1\r\nno colon\r\n\r\n");
  }

  static Stream<String> doubtful() {
    return Stream.of(
        STATUS + CHUNKED + CHUNKED + CHUNKS,
        STATUS + CHUNKED + "Transfer-Encoding: identity\r\n" + CHUNKS,
        STATUS + CHUNKED + "\r\n   2\r\nok\r\n   0\r\n\r\n",
        STATUS + CHUNKED + "\r\n2  \r\nok\r\n0\t\r\n\r\n",
        STATUS + CHUNKED + "\r\n2\r\nok\r\n0\r\nSum: 1\r\n",
        "HTTP/1.0 200 OK\r\nConnection: keep-alive\r\n" + CHUNKED + CHUNKS,
        STATUS + CHUNKED + REST,
        STATUS + CHUNKED + "Content-Length: 2\r\n" + CHUNKS,
        STATUS + CHUNKED + "Content-Length: 17\r\n" + CHUNKS,
        STATUS + CHUNKED + "Content-Length: -1\r\n" + CHUNKS,
        STATUS + "Transfer-Encoding: identity\r\n" + REST,
        STATUS + "Content-Length: +2\r\n\r\nok",
        STATUS + "Content-Length: 2\r\nContent-Length: 3\r\n\r\nok",
        "HTTP/1.2 200 OK\r\n" + REST,
        "HTTP/1.1 200OK\r\n" + REST,
        "HTTP/1.1 200.2 OK\r\n" + REST,
        "HTTP/1.1 102.1 Wait\r\nContent-Length: x\r\n\r\n" + OK,
        STATUS + ": a\r\njunk\r\n" + REST,
        STATUS + "A: b\rc\r\nD: e\1\r\r\n" + REST,
        STATUS + "A: b\r" + REST,
        OK + "\r\n",
        OK + "<!-- 3 ms -->",
        OK + STATUS + "Content-Length: 5\r\n\r\nwrong");
  }

  static Stream<String> invalid() {
    return Stream.of(
        "private",
        "HTTP/2 200 private\r\n\r\n",
        "HTTP/1.1 private\r\n\r\n",
        "HTTP/1.1 099 private\r\n\r\n",
        "HTTP/1.1 101 private\r\n\r\n",
        STATUS + "Content-Length: private\r\n\r\n",
        STATUS + "[private]: a\r\n" + REST,
        STATUS + CHUNKED + "\r\nprivate\r\n",
        STATUS + CHUNKED + "\r\n0x7\r\nprivate\r\n0\r\n\r\n",
        STATUS + CHUNKED + "\r\nfffffffffffffffff \r\nprivate",
        STATUS + CHUNKED + "\r\n2\r\nprivate\r\n0\r\n\r\n");
  }

  @ParameterizedTest
  @MethodSource("clear")
  void shouldReadAClearAnswerAndReuseItsConnection(String answer) throws Exception {
    // when
    var first = partner.send("POST");
    Peer peer = partner.accept().answer("HTTP/1.1 204 X\r\nKeep-Alive: timeout=60\r\n\r\n");
    first.get();
    var response = partner.send("POST");
    peer.answer(answer);

    // then
    assertEquals("ok", body(response));
    var next = partner.send("POST");
    peer.answer(OK);
    assertEquals("ok", body(next));
  }

  @ParameterizedTest
  @MethodSource("doubtful")
  void shouldReadADoubtfulAnswerAndCloseItsConnection(String answer) throws Exception {
    // when
    var response = partner.send("POST");
    Peer peer = partner.accept().answer(answer);

    // then
    assertEquals("ok", body(response));
    assertEquals(200, response.get().status());
    var next = partner.send("POST");
    peer.assertClosed();
    partner.accept().answer(OK);
    assertEquals("ok", body(next));
  }

  @ParameterizedTest
  @MethodSource({"clear", "doubtful"})
  void shouldReadAnAnswerThatArrivesByteByByte(String answer) {
    // given
    EmbeddedChannel channel = new EmbeddedChannel(new HttpClientCodec());
    Http1Responses.install(channel.pipeline(), () -> {}).expect("POST");

    // when
    answer.chars().forEach(c -> channel.writeInbound(Unpooled.buffer().writeByte(c)));

    // then
    StringBuilder body = new StringBuilder();
    HttpObject part = null;
    for (Object each : channel.inboundMessages()) {
      part = (HttpObject) each;
      assertTrue(part.decoderResult().isSuccess(), part::toString);
      body.append(part instanceof HttpContent bytes ? bytes.content().toString(ISO_8859_1) : "");
    }
    assertEquals("ok", body.toString());
    assertInstanceOf(LastHttpContent.class, part);
    channel.finishAndReleaseAll();
  }

  @ParameterizedTest
  @MethodSource("invalid")
  void shouldCallAnInvalidAnswerInvalidWithoutQuotingIt(String answer) throws Exception {
    // when
    var response = partner.send("POST");
    partner.accept().answer(answer);

    // then
    Failure failure = failure(response);
    assertEquals(Reason.INVALID_ANSWER, failure.reason(), failure::toString);
    assertFalse(failure.getMessage().contains("private"), failure::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTT", STATUS + "Content-Le", STATUS + "Content-Length: 3\r\n\r\nok"})
  void shouldCallAnUnfinishedAnswerLost(String answer) throws Exception {
    // when
    var response = partner.send("POST");
    partner.accept().answer(answer).socket().close();

    // then
    assertEquals(Reason.CONNECTION_LOST, failure(response).reason());
  }

  @ParameterizedTest
  @ValueSource(strings = {"12", "12\r\n", "12\r\n34\r\n", "bad request\r\n"})
  void shouldNotTakeABodyWithALengthForChunks(String body) throws Exception {
    // when
    var response = partner.send("POST");
    String length = "Content-Length: " + body.length() + "\r\n\r\n";
    partner.accept().answer(STATUS + CHUNKED + length + body);

    // then
    assertEquals(body, body(response));
  }

  @ParameterizedTest
  @CsvSource({"HEAD, 200 OK", "HEAD, 200.1 OK", "DELETE, 204 X", "DELETE, 204X", "GET, 304X"})
  void shouldAwaitNoBodyThatAnAnswerCannotHave(String method, String status) throws Exception {
    // when
    var response = partner.send(partner.route(), method, Duration.ofSeconds(5));
    partner.accept().answer("HTTP/1.1 " + status + "\r\n" + CHUNKED + "Content-Length: 2\r\n\r\n");

    // then
    assertEquals("", body(response));
  }

  @Test
  void shouldReadABodyWithANegativeLengthUntilTheEnd() throws Exception {
    // when
    var response = partner.send("POST");
    partner.accept().answer("HTTP/1.1 401.2 No\r\nContent-Length: -1\r\n\r\nno").socket().close();

    // then
    assertEquals("no", body(response));
    assertEquals(401, response.get().status());
  }

  @Test
  void shouldCloseAConnectionThatGetsBytesWhileItIsIdle() throws Exception {
    // given
    var response = partner.send("GET");
    Peer peer = partner.accept().answer(OK);
    response.get();

    // when
    peer.write("late");

    // then: the limit for idle connections is longer
    peer.socket().setSoTimeout(20_000);
    peer.assertClosed();
  }

  @Test
  void shouldDropTheBodyOfAnAnswerToHead() throws Exception {
    // when
    var response = partner.send("HEAD");
    Peer peer = partner.accept().answer(OK);

    // then
    assertEquals("", body(response));
    var next = partner.send("POST");
    peer.assertClosed();
    partner.accept().answer(OK);
    assertEquals("ok", body(next));
  }
}
