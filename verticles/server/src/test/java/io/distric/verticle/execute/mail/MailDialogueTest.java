package io.distric.verticle.execute.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.task.mail.MailTransport.End;
import io.distric.task.mail.MailTransport.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MailDialogueTest {

  private final MailDialogue dialogue = new MailDialogue();
  private final List<String> passed = new ArrayList<>();

  private void greetAndSend(String command) {
    dialogue.receive("220 ready\r\n", _ -> {});
    dialogue.send(command + "\r\n", "shop.example.test");
  }

  @Test
  void shouldRespellRepliesThatArriveByteByByte() {
    // given
    greetAndSend("EHLO localhost");

    // when
    "250-mx\n250-starttls \r\n250\r\n"
        .chars()
        .forEach(it -> dialogue.receive(Character.toString(it), passed::add));

    // then
    assertEquals(List.of("250-MX\r\n", "250-STARTTLS\r\n", "250 \r\n"), passed);
  }

  @Test
  void shouldQuoteAllLinesOfARefusal() {
    // given
    greetAndSend("EHLO localhost");

    // when
    Optional<Result> end = dialogue.receive("451-too busy\r\n451 come back\r\n", passed::add);

    // then
    assertEquals(
        Optional.of(
            new Result(End.DEFERRED, "it has answered EHLO with 451-too busy 451 come back")),
        end);
  }

  @Test
  void shouldRefusePlainTextBehindTheReplyToStarttls() {
    // given
    greetAndSend("STARTTLS");

    // when
    Optional<Result> end = dialogue.receive("220 go\r\n250-AUTH PLAIN", passed::add);

    // then
    assertEquals(End.INSECURE, end.orElseThrow().end());
    assertEquals(List.of(), passed);
  }
}
