package io.distric.verticle.outgoing;

import static io.distric.verticle.outgoing.RawPartner.END_STREAM;
import static io.distric.verticle.outgoing.RawPartner.OK;
import static io.distric.verticle.outgoing.RawPartner.PING;
import static io.distric.verticle.outgoing.RawPartner.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.task.http.HttpTasks;
import io.distric.verticle.outgoing.RawPartner.Frame;
import io.distric.verticle.outgoing.RawPartner.Peer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which open connection a request gets. */
final class ConnectionReuseTest {

  private static SSLContext certificate;

  @BeforeAll
  static void createCertificate(@TempDir Path dir) throws Exception {
    certificate = HttpTasks.tls(dir, "ip:127.0.0.1");
  }

  @ParameterizedTest
  @CsvSource({"POST, A: b, false", "GET, A: b, true", "POST, Keep-Alive: timeout=60, true"})
  void shouldGiveAnEffectNoIdleConnectionThatCanCloseAtAnyTime(
      String method, String header, boolean reused) throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given
      var first = partner.send("POST");
      Peer idle = partner.accept().answer("HTTP/1.1 204 X\r\n" + header + "\r\n\r\n");
      first.get();
      assertSilent(idle, 800);

      // when
      var response = partner.send(method);

      // then
      if (!reused) {
        idle.assertClosed();
      }
      (reused ? idle : partner.accept()).answer(OK);
      assertEquals("ok", body(response));
    }
  }

  @Test
  void shouldUseTheConnectionsOfABusyPartnerInTurn() throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given: a peak has opened two connections
      var first = partner.send("POST");
      Peer one = partner.accept().answer("");
      var second = partner.send("POST");
      Peer other = partner.accept().answer("");
      one.write(OK);
      first.get();
      other.write(OK);
      second.get();

      for (Peer peer : new Peer[] {one, other, one, other}) {
        // when
        var response = partner.send("POST");

        // then
        peer.answer(OK);
        assertEquals("ok", body(response));
      }
    }
  }

  @Test
  void shouldLeaveIdleConnectionsToReadsWhenAnEffectNeedsANewOne() throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given: a peak of reads has opened two connections
      var first = partner.send("GET");
      Peer older = partner.accept().answer("");
      var second = partner.send("GET");
      Peer newer = partner.accept().answer("");
      older.write(OK);
      first.get();
      newer.write(OK);
      second.get();
      assertSilent(newer, 800);

      // when
      var payment = partner.send("POST");
      Peer own = partner.accept().answer("");
      var read = partner.send("GET");

      // then: the new connection replaces only one
      older.assertClosed();
      newer.answer(OK);
      own.write(OK);
      assertEquals("ok ok", body(read) + " " + body(payment));
    }
  }

  @Test
  void shouldKeepALateBodyBehindHeadFromOtherMethods() throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given
      String head = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n";
      var check = partner.send("HEAD");
      Peer checked = partner.accept().answer(head);
      check.get();
      var again = partner.send("HEAD");
      checked.answer(head);
      again.get();

      // when
      var payment = partner.send("POST");
      Peer own = partner.accept().answer("");
      checked.write("late");
      own.write(OK);

      // then
      assertEquals("ok", body(payment));
    }
  }

  @Test
  void shouldSendARequestWhenASilentConnectionHasAnsweredItsPing() throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given
      Peer peer = silentPeer(partner);

      // when
      var response = partner.send("POST");
      Frame ping = peer.next();
      peer.frame(PING, END_STREAM, 0, ping.payload());

      // then
      assertEquals(PING, ping.type());
      peer.headers(peer.nextStream(), END_STREAM, ":status", "201");
      assertEquals(201, response.get().status());
    }
  }

  @Test
  void shouldGiveNoRequestToAConnectionThatIgnoresItsPing() throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given
      Peer dead = silentPeer(partner);

      // when
      var response = partner.send("POST");

      // then
      assertEquals(PING, dead.next().type());
      Peer fresh = partner.acceptHttp2();
      fresh.headers(fresh.nextStream(), END_STREAM, ":status", "201");
      assertEquals(201, response.get().status());
      assertThrows(IOException.class, dead::next);
    }
  }

  private static Peer silentPeer(RawPartner partner) throws Exception {
    var response = partner.send("POST");
    Peer peer = partner.acceptHttp2();
    peer.headers(peer.nextStream(), END_STREAM, ":status", "200");
    response.get();
    assertSilent(peer, 300);
    return peer;
  }

  private static void assertSilent(Peer peer, int millis) throws IOException {
    int usual = peer.socket().getSoTimeout();
    peer.socket().setSoTimeout(millis);
    assertThrows(SocketTimeoutException.class, peer::next);
    peer.socket().setSoTimeout(usual);
  }
}
