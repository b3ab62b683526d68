package io.distric.dsl.input;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.ReadPaths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A field that a rule sets. Unless it is declared, a sender can only supply it if the first rule
 * that sets it also reads it.
 *
 * @param on the schema of the rule
 * @param isRead whether the rule reads the field, or a part of it, before it sets it
 */
public record SetField(List<Expr.Segment> path, Optional<String> on, int priority, boolean isRead) {

  /** The order in which rules decide about a field. Their names do not count. */
  public static final Comparator<SetField> ORDER =
      Comparator.comparingInt(SetField::priority).reversed().thenComparing(SetField::isRead);

  public SetField {
    path = List.copyOf(path);
  }

  /** Returns the fields of a rule; none for a shadow rule. */
  public static List<SetField> of(Rule rule) {
    List<SetField> all = new ArrayList<>();
    for (int i = 0; !rule.shadow() && i < rule.effects().size(); i++) {
      if (rule.effects().get(i) instanceof Effect.SetField(var target, _, _)
          && all.stream().noneMatch(it -> it.path.equals(target.field()))) {
        List<Expr.Segment> path = target.field();
        boolean isRead =
            ReadPaths.of(rule.withEffects(rule.effects().subList(0, i + 1))).stream()
                .map(Expr.Path::field)
                .anyMatch(
                    it -> it.size() >= path.size() && it.subList(0, path.size()).equals(path));
        all.add(new SetField(path, rule.on(), rule.priority(), isRead));
      }
    }
    return all;
  }

  /** Returns the first steps of the paths of some fields. */
  public static Set<Expr.Segment> firstSteps(List<SetField> fields) {
    return Set.copyOf(fields.stream().map(it -> it.path.getFirst()).toList());
  }

  /** Whether a schema declares the field. */
  public boolean isIn(Schema schema) {
    return FieldPaths.type(schema.fields(), path).isPresent();
  }
}
