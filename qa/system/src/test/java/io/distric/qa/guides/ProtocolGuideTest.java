package io.distric.qa.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalNode;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the frames in {@code docs/reference/tcp.md} to a node, and compares the answers. */
final class ProtocolGuideTest {

  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```frames\n(.*?)^```$");
  private static final Pattern FRAME =
      Pattern.compile("(?m)^([<>]) (\\w{8} \\w{8} \\w{4} \\w{4})(?:  (.*(?:\n  .*)*))?$");
  private static final int FRAMES_MIN = 6;
  private static final int DEADLINE_MILLIS = 60_000;

  @TempDir private Path dir;

  @Test
  void shouldAnswerWithTheBytesInTheGuide() throws Exception {
    // given
    Matcher example = EXAMPLE.matcher(Files.readString(Path.of("../../docs/reference/tcp.md")));
    assertTrue(example.find());
    Matcher frame = FRAME.matcher(example.group(1));
    int frames = 0;
    try (LocalNode node =
            LocalNode.start(
                dir,
                LocalNode.NO_MATCH,
                "ports.tcp",
                "0",
                "http.insecure",
                "false",
                "http.key",
                "dk_0123456789abcdef");
        Socket socket =
            new Socket(InetAddress.getLoopbackAddress(), FrameClient.port(node.node()))) {
      socket.setSoTimeout(DEADLINE_MILLIS);
      while (frame.find()) {
        byte[] shown = bytes(frame.group(2), frame.group(3));
        if (frame.group(1).equals(">")) {
          socket.getOutputStream().write(shown);
        } else {
          // then
          assertEquals(text(shown), text(socket.getInputStream().readNBytes(shown.length)));
        }
        frames++;
      }
    }
    assertTrue(frames >= FRAMES_MIN, frames + " frames were found");
  }

  /** Text can continue on the next lines, which begin with two spaces. */
  private static byte[] bytes(String head, String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(HexFormat.of().parseHex(head.replace(" ", "")));
    if (text != null) {
      String joined = text.replace("\n  ", "").replace("\\n", "\n");
      bytes.writeBytes(joined.getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }

  /** Shows the head as hexadecimal digits, so that differences are readable. */
  private static String text(byte[] frame) {
    int head = Math.min(12, frame.length);
    return HexFormat.of().formatHex(frame, 0, head)
        + new String(frame, head, frame.length - head, StandardCharsets.UTF_8);
  }
}
