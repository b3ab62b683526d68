package io.distric.verticle.execute.mail;

import io.distric.task.mail.Mail;
import io.distric.task.mail.MailServer.Security;
import io.distric.task.mail.MailTransport;
import io.vertx.core.Context;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/** Sends mails on the event loop of a context. Thread-safe; do not call it on an event loop. */
public record VertxMail(Context context) implements MailTransport {

  /** The status with which a server demands a login or TLS. */
  private static final int LOGIN_REQUIRED = 530;

  @Override
  public CompletableFuture<Result> send(
      Access access, Target target, Mail mail, BooleanSupplier commit) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    MailMessage message = message(mail);
    MailSocket socket =
        new MailSocket(
            context.owner(),
            new InetSocketAddress(target.address(), access.server().port()),
            access.ownName(),
            commit,
            result::complete);
    MailClient client = MailClient.create(socket.vertxForClient(), config(access));
    context.runOnContext(
        _ -> {
          socket.awaitGreeting(target.greetingMillis());
          client
              .sendMail(message)
              .onSuccess(_ -> result.complete(new Result(End.ACCEPTED, "")))
              .onFailure(fault -> socket.end(explain(fault)));
        });
    var _ = result.whenComplete((_, _) -> context.runOnContext(_ -> close(client, socket)));
    return result;
  }

  private static void close(MailClient client, MailSocket socket) {
    socket.close();
    client.close();
  }

  /** The client verifies host names by default. Naming an algorithm would switch this off. */
  private static MailConfig config(Access access) {
    Security security = access.server().security();
    MailConfig config =
        new MailConfig(access.server().host(), access.server().port())
            .setSsl(security == Security.TLS)
            .setStarttls(
                security == Security.STARTTLS ? StartTLSOptions.REQUIRED : StartTLSOptions.DISABLED)
            .setLogin(access.user().isEmpty() ? LoginOption.DISABLED : LoginOption.REQUIRED)
            .setAuthMethods("PLAIN LOGIN")
            .setUsername(access.user())
            .setPassword(access.password())
            // Keeps the client from looking up a name. MailSocket sends the right one.
            .setOwnHostname("localhost")
            .setKeepAlive(false)
            // With pipelining, the client sends DATA although the server refuses a recipient.
            .setPipelining(false);
    TrustManager trust = access.trust();
    if (trust != null) {
      config.setTrustOptions(TrustOptions.wrap(trust));
    }
    return config;
  }

  private static MailMessage message(Mail mail) {
    Mail.Recipients all = mail.recipients();
    MailMessage message =
        new MailMessage()
            .setFrom(mail.from())
            .setTo(all.to().isEmpty() ? null : all.to())
            .setCc(all.cc().isEmpty() ? null : all.cc())
            .setBcc(all.bcc())
            .setText(mail.text())
            .setHtml(mail.html().isEmpty() ? null : mail.html())
            .addHeader("Message-ID", mail.id());
    // Long headers are folded, which addHeader does not support. Mail has encoded their values.
    message.getHeaders().addAll(mail.headers());
    return message;
  }

  /** The client tells some of its failures apart only by their messages. */
  static Result explain(Throwable fault) {
    Throwable root = fault;
    boolean ofTls = root instanceof SSLException;
    while (root.getCause() != null) {
      root = root.getCause();
      ofTls |= root instanceof SSLException;
    }
    String reason = Objects.requireNonNullElse(root.getMessage(), "the connection was closed");
    if (fault instanceof SMTPException reply && reply.isTransient()) {
      return new Result(End.DEFERRED, reason);
    }
    // The client also gives the status 500 to a reply that it cannot read.
    if (fault instanceof SMTPException reply && reply.getReplyMessage().matches("(?s)5\\d\\d.*")) {
      boolean ofLogin = reason.startsWith("AUTH ") || reply.getReplyCode() == LOGIN_REQUIRED;
      return new Result(ofLogin ? End.LOGIN_FAILED : End.REFUSED, reason);
    }
    if (reason.startsWith("login is required")) {
      return new Result(End.LOGIN_FAILED, "the server offers neither the login PLAIN nor LOGIN");
    }
    if (reason.startsWith("message exceeds")) {
      return new Result(End.REFUSED, "the mail is larger than the server allows");
    }
    boolean interrupted =
        root instanceof ClosedChannelException
            || root instanceof SocketException
            || reason.contains("timed out");
    boolean insecure = (ofTls && !interrupted) || reason.startsWith("STARTTLS required");
    return new Result(insecure ? End.INSECURE : End.BROKEN, reason);
  }
}
