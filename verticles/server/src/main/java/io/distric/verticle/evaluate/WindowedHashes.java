package io.distric.verticle.evaluate;

import io.distric.dsl.ast.Model;
import io.distric.message.JsonHash;
import io.distric.message.OmittedFields;
import io.distric.message.PartialHash;
import io.distric.message.RemovableFields;
import io.distric.protocol.InboundMessage;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Computes the hashes of messages that windows store. Windows count before the rules run, so a hash
 * leaves out each value that any rule can remove or replace, unless a window stores it anyway.
 * Confined to the evaluator's context.
 */
final class WindowedHashes {

  private final JsonHash hash = new JsonHash();
  private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());
  private final OmittedFields omitted;

  WindowedHashes(Model model) {
    this.omitted = new RemovableFields(model).notStoredByWindows(model);
  }

  /** Returns the hash that tells a repeated message from another one with the same id. */
  long ofBody(InboundMessage body) {
    long content = content(body);
    return omits() ? PartialHash.of(omitted.fingerprint(), content) : content;
  }

  /**
   * Returns a hash that is equal only for messages with equal content. For a message with an
   * omitted value this is a random number, because the rules can decide by that value.
   */
  long ofContent(InboundMessage complete) {
    long content = content(complete);
    return hash.omissions() == 0 ? content : random.nextLong();
  }

  /** Returns whether the hashes of bodies leave values out. */
  boolean omits() {
    return !omitted.isEmpty();
  }

  private long content(InboundMessage json) {
    return hash.of(json.bytes(), json.offset(), json.length(), omits() ? omitted : null);
  }
}
