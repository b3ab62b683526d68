package io.distric.protocol;

import io.distric.api.Reply;
import java.util.List;

/**
 * Replies to messages that arrived at one server.
 *
 * @param correlations identify the messages
 * @param replies one for each message
 */
public record ReplyBatch(long[] correlations, List<Reply> replies) {}
