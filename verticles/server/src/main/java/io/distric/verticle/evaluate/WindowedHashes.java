package io.distric.verticle.evaluate;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.message.JsonHash;
import io.distric.message.OmittedFields;
import io.distric.message.PartialHash;
import io.distric.message.SubjectFields;
import io.distric.protocol.InboundMessage;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/**
 * Computes the hashes of messages that windows store. Windows count before the rules run, so a hash
 * leaves out each value that any rule can remove or replace, unless it is a key of a window.
 * Confined to the evaluator's context.
 */
final class WindowedHashes {

  private final JsonHash hash = new JsonHash();
  private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());
  private final OmittedFields omitted;
  private final IntSupplier level;

  /**
   * Prepares the use of a version of the rules.
   *
   * @param level the engine level of the log {@code facts}
   */
  WindowedHashes(Model model, IntSupplier level) {
    this.level = level;
    Set<List<String>> changed = new HashSet<>();
    for (Rule rule : model.rules()) {
      if (rule.enabled() && !rule.shadow()) {
        rule.effects().forEach(effect -> changed(effect).ifPresent(changed::add));
      }
    }
    if (!changed.isEmpty()) {
      for (WindowDefinition window : WindowDefinition.all(model)) {
        window
            .keys()
            .forEach(
                key -> ReadPaths.of(key).forEach(it -> changed.remove(SubjectFields.names(it))));
      }
    }
    this.omitted = OmittedFields.of(changed);
  }

  private static Optional<List<String>> changed(Effect effect) {
    if (effect instanceof Effect.SetField set) {
      return Optional.of(SubjectFields.names(set.path()));
    }
    return effect instanceof Effect.RemoveField remove
        ? Optional.of(SubjectFields.names(remove.path()))
        : Optional.empty();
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
    return !omitted.isEmpty() && EngineFeature.HASHES_OF_STORED_FIELDS.isIn(level.getAsInt());
  }

  private long content(InboundMessage json) {
    return hash.of(json.bytes(), json.offset(), json.length(), omits() ? omitted : null);
  }
}
