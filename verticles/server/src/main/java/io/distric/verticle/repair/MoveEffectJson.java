package io.distric.verticle.repair;

import io.distric.codec.JsonText;
import io.distric.verticle.route.PositionJson;
import io.distric.workflow.outcome.MoveEffect;
import java.util.List;

/** Writes the effects of a dry run as JSON. */
public final class MoveEffectJson {

  private MoveEffectJson() {}

  /** Returns a complete object with the further field {@code effects}. */
  public static JsonText add(JsonText object, List<MoveEffect> effects) {
    JsonText more = new JsonText(256).object();
    write(more, effects);
    return PositionJson.join(object, more.endObject());
  }

  /** Writes the field {@code effects} into an open object. */
  public static void write(JsonText out, List<MoveEffect> effects) {
    out.name("effects").list();
    for (MoveEffect effect : effects) {
      out.object().name("kind").text(effect.kind().word());
      out.optional("step", effect.step().isEmpty() ? null : effect.step());
      out.optional("detail", effect.detail().isEmpty() ? null : effect.detail());
      if (effect.kind().needsAcceptance()) {
        out.name("needs_acceptance").bool(true);
      }
      Boolean certain = effect.certain();
      if (certain != null) {
        out.name("certain").bool(certain);
      }
      if (effect.from() != 0) {
        out.name("from").time(effect.from());
      }
      if (effect.to() != 0) {
        out.name("to").time(effect.to());
      }
      out.endObject();
    }
    out.endList();
  }
}
