package io.distric.task.mail;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Speaks SMTP, with one connection for each mail. Thread-safe. */
public interface MailTransport {

  /**
   * The way to a server.
   *
   * @param ownName the name for EHLO; empty: the local address of the connection
   * @param user empty: no login
   * @param trust null: the authorities of the JVM
   */
  record Access(
      MailServer server,
      String ownName,
      String user,
      String password,
      @Nullable TrustManager trust) {

    /** Leaves out the password. */
    @Override
    public String toString() {
      return server.toString();
    }
  }

  /**
   * One address of a server.
   *
   * @param address is checked; the name of the server must not be resolved again
   * @param greetingMillis maximum time until the greeting of the server; 0: no limit
   */
  record Target(InetAddress address, long greetingMillis) {}

  /** How a dialogue with a server has ended. */
  enum End {
    ACCEPTED,
    /** The address has no server that takes connections at present. Another one can be tried. */
    UNAVAILABLE,
    /** The server has replied with a status from 400 to 499. */
    DEFERRED,
    /** The server has refused the sender, a recipient or the content for good. */
    REFUSED,
    LOGIN_FAILED,
    /** The server has no TLS, or its certificate cannot be verified. */
    INSECURE,
    /** The connection has ended without a valid reply. */
    BROKEN
  }

  /** The end of a dialogue, with the reply of the server or another reason. */
  record Result(End end, String reason) {}

  /**
   * Begins to send a mail. Cancelling the result closes the connection.
   *
   * @param commit is asked before the last line, with which the server takes the mail; false
   *     withholds this line
   */
  CompletableFuture<Result> send(Access access, Target target, Mail mail, BooleanSupplier commit);
}
