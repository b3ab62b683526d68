package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.UndoneKeys;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import org.jspecify.annotations.Nullable;

/**
 * Gives a key that an author has written the suffix {@code :again1}, {@code :again2} and so on,
 * once an effect with this key is undone. The suffix depends on the key and the id of its task, and
 * not on its place, which can differ in another round, list or restart.
 */
public final class OwnKeys {

  private OwnKeys() {}

  /** Returns whether a key was sent for the one that the author has written. */
  static boolean isSentFor(InstanceDraft instance, String sent, String own) {
    if (!sent.startsWith(own) || !applies(instance)) {
      return sent.equals(own);
    }
    KeySuffix suffix = KeySuffix.parse(sent.substring(own.length()));
    return suffix != null && !suffix.upgraded() && !suffix.hashed();
  }

  /**
   * Returns the first form of a key that no undone effect has used.
   *
   * @param effect for an undo, the key of its effect; else empty. Tasks that have sent one key have
   *     made one effect, so their undos share a key too
   */
  static String unused(InstanceDraft instance, PlanNode task, String own, String effect) {
    String key = own;
    for (int again = 1;
        applies(instance) && isUsed(instance, UndoneKeys.ofStep(task.id(), key), effect);
        again++) {
      key = own + new KeySuffix(false, again, false).text(0);
    }
    return key;
  }

  private static boolean isUsed(InstanceDraft instance, String key, String effect) {
    Long user = findUser(instance, key);
    return user != null && (effect.isEmpty() || user != UndoneKeys.hash(effect));
  }

  private static @Nullable Long findUser(InstanceDraft instance, String key) {
    InstanceHeader header = instance.header();
    Long user = UndoneKeys.find(instance.record(), key);
    while (user == null && header.nesting != null) {
      InstanceState outer = instance.decision().instances.get(header.nesting.outer());
      if (outer == null || outer.effects == null) {
        return null;
      }
      header = outer.header;
      user = UndoneKeys.find(outer.effects, key);
    }
    return user == null ? UndoneKeys.find(header.fields, key) : user;
  }

  /** Returns whether the details of an ended run must stay for the keys of a restart. */
  static boolean needs(InstanceDraft outer, EffectRecord run) {
    return applies(outer) && UndoneKeys.areIn(run);
  }

  /** Adds the undone keys to the last record of an outermost instance, for its restart. */
  public static void noteEnd(InstanceDraft outermost) {
    if (applies(outermost) && outermost.effects() != null) {
      outermost.amendEnd(
          ended ->
              ended.with(UndoneKeys.addTo(ended.fields(), outermost.record(), outermost.plan())));
    }
  }

  private static boolean applies(InstanceDraft instance) {
    return instance.plan().has(EngineFeature.SAFE_PLANS);
  }
}
