package io.distric.replica;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;

/**
 * A member of a replicated log.
 *
 * @param address {@code host:port} of its replica port, as other members reach it
 */
public record Member(String nodeId, String address) {

  private static final Pattern LINES = Pattern.compile("(\\S+:\\d+ .+\\n)*");

  /** Returns a line with the address and the id of each member. */
  public static String text(List<Member> members) {
    return members.stream()
        .map(it -> it.address + " " + it.nodeId + "\n")
        .collect(Collectors.joining());
  }

  /** Reads the result of {@link #text}. */
  public static List<Member> listOf(String text) {
    return text.lines()
        .map(line -> line.split(" ", 2))
        .map(words -> new Member(words[1], words[0]))
        .toList();
  }

  /** Reads a file with the result of {@link #text}. A damaged file names no members. */
  static Optional<List<Member>> readAll(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    return Optional.of(LINES.matcher(text).matches() ? listOf(text) : List.of());
  }

  public RaftPeer peer() {
    return RaftPeer.newBuilder().setId(nodeId).setAddress(address).build();
  }

  public static Member of(RaftPeer peer) {
    return new Member(peer.getId().toString(), peer.getAddress());
  }
}
