package io.distric.verticle.link.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.distric.codec.LinkBudget;
import io.distric.grpc.v1.PeerQuestion;
import io.distric.grpc.v1.PeerRequest;
import io.distric.grpc.v1.PeerResponse;
import io.distric.grpc.v1.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the large messages of one stream between coordinators into pieces, and joins those that
 * arrive. So no content breaks the stream, by its size or by the silence while it travels. Confined
 * to the context of the link.
 *
 * @param <S> sent messages
 * @param <R> received messages
 */
public final class Pieces<S extends MessageLite, R> {

  /** The first version of the protocol between coordinators that has pieces. */
  public static final int PROTOCOL = 2;

  /** The memory limits of a sender with the same heap keep its messages below this size. */
  private static final long JOINED_BYTES_MAX =
      Math.clamp(Runtime.getRuntime().maxMemory() / 4, 2L * LinkBudget.BYTES_MAX, 1 << 30);

  private final Function<ByteString, S> wrap;
  private final Function<R, @Nullable ByteString> unwrap;
  private final Parser<R> parser;
  private ByteString joined = ByteString.EMPTY;
  private boolean peerJoins;

  private Pieces(
      Function<ByteString, S> wrap, Function<R, @Nullable ByteString> unwrap, Parser<R> parser) {
    this.wrap = wrap;
    this.unwrap = unwrap;
    this.parser = parser;
  }

  public static Pieces<PeerRequest, PeerResponse> ofClient() {
    return new Pieces<>(
        bytes ->
            PeerRequest.newBuilder().setQuestion(PeerQuestion.newBuilder().setBody(bytes)).build(),
        it -> it.getId() == 0 && it.hasAnswer() ? it.getAnswer() : null,
        PeerResponse.parser());
  }

  public static Pieces<PeerResponse, PeerRequest> ofServer() {
    return new Pieces<>(
        bytes -> PeerResponse.newBuilder().setAnswer(bytes).build(),
        it -> it.getId() == 0 && it.hasQuestion() ? it.getQuestion().getBody() : null,
        PeerRequest.parser());
  }

  /** Learns from a status of the other coordinator whether it joins pieces. */
  public void heard(Status status) {
    peerJoins = status.getProtocol() >= PROTOCOL;
  }

  /** Returns the messages to send in place of one. */
  public List<S> cut(S message) {
    if (!peerJoins || message.getSerializedSize() <= LinkBudget.PART_BYTES) {
      return List.of(message);
    }
    ByteString whole = message.toByteString();
    List<S> pieces = new ArrayList<>();
    for (int from = 0; from < whole.size(); from += LinkBudget.PART_BYTES) {
      int to = Math.min(whole.size(), from + LinkBudget.PART_BYTES);
      pieces.add(wrap.apply(whole.substring(from, to)));
    }
    pieces.add(wrap.apply(ByteString.EMPTY));
    return pieces;
  }

  /**
   * Returns a whole message, or null if more pieces follow.
   *
   * @throws IOException if the stream has to end; the message is for the operator
   */
  public @Nullable R join(R received) throws IOException {
    ByteString piece = unwrap.apply(received);
    if (piece == null) {
      return received;
    }
    ByteString all = joined.concat(piece);
    joined = ByteString.EMPTY;
    if (all.size() > JOINED_BYTES_MAX) {
      throw new IOException(
          ("a message of another coordinator has more than the %d bytes for which the receiver"
                  + " has memory; give all coordinators the same heap")
              .formatted(JOINED_BYTES_MAX));
    }
    if (piece.isEmpty()) {
      return parser.parseFrom(all);
    }
    joined = all;
    return null;
  }
}
