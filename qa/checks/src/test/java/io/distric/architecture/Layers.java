package io.distric.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Set;

/**
 * An order of packages. A package can use the packages of lower layers, but not the other packages
 * of its own layer. A subpackage counts as its parent.
 *
 * @param parent the package that contains the ordered ones
 * @param layers names of the packages in each layer, from the highest layer to the lowest
 */
record Layers(String parent, List<Set<String>> layers) {

  private static final int UNDECLARED = -1;

  /** The subjects are above {@code running}, and their shared parts are below it. */
  static Layers ofVerticles(String root) {
    return new Layers(
        root + ".verticle",
        List.of(
            Set.of("launch"),
            Set.of("requests"),
            Set.of("cli", "doctor", "erasure", "namespace", "sources"),
            Set.of(
                "access",
                "backup",
                "bulk",
                "clock",
                "console",
                "ingest",
                "members",
                "messages",
                "monitoring",
                "pauses",
                "secrets",
                "stream",
                "webhooks"),
            Set.of("catalog", "instances"),
            Set.of("facts", "repair", "workers"),
            Set.of("running"),
            Set.of("entrance", "login"),
            Set.of("authoring", "cluster", "diagnosis", "gateway", "route"),
            Set.of("majority", "rows"),
            Set.of("data", "http", "reach"),
            Set.of("coordinate", "evaluate", "execute", "gossip", "link", "outgoing"),
            Set.of("lineage", "process"),
            Set.of("refusal", "vertx"),
            Set.of("node")));
  }

  /** Stored formats do not depend on public JSON, and neither depends on internal messages. */
  static Layers ofFormats(String root) {
    return new Layers(
        root, List.of(Set.of("protocol"), Set.of("api"), Set.of("command"), Set.of("codec")));
  }

  /** The empty name is the package {@code check} itself, which runs all checks. */
  static Layers ofChecks(String root) {
    return new Layers(
        root + ".dsl.check",
        List.of(
            Set.of(""),
            Set.of("shape", "story"),
            Set.of("rule"),
            Set.of("declaration", "table"),
            Set.of("workflow"),
            Set.of("condition", "expression"),
            Set.of("report")));
  }

  /** The empty name is the package {@code workflow} itself, with the facade and the queries. */
  static Layers ofEngine(String root) {
    return new Layers(
        root + ".workflow",
        List.of(Set.of(""), Set.of("decide"), Set.of("state"), Set.of("plan", "outcome")));
  }

  /** The empty name is the package {@code decide} itself, with the processors of commands. */
  static Layers ofDecisions(String root) {
    return new Layers(
        root + ".workflow.decide",
        List.of(
            Set.of(""),
            Set.of("repair", "starts"),
            Set.of("ending", "legacy", "pauses", "signals"),
            Set.of("flow"),
            Set.of("effects", "guards"),
            Set.of("values"),
            Set.of("draft")));
  }

  /** The empty name is the package {@code state} itself, with the whole state of a partition. */
  static Layers ofState(String root) {
    return new Layers(
        root + ".workflow.state",
        List.of(
            Set.of(""),
            Set.of("requests"),
            Set.of("messages", "queue"),
            Set.of("snapshot"),
            Set.of("tables"),
            Set.of("codec", "views"),
            Set.of("ending", "instance"),
            Set.of("effects"),
            Set.of("steps"),
            Set.of("collections")));
  }

  /** The empty name is the package {@code catalog} itself, with the service and its queries. */
  static Layers ofCatalog(String root) {
    return new Layers(
        root + ".catalog",
        List.of(
            Set.of("folder", "runs"),
            Set.of(""),
            Set.of("keys"),
            Set.of("change"),
            Set.of("log", "tasks"),
            Set.of("item")));
  }

  /** The empty name is the package {@code replica} itself, with the types that all parts share. */
  static Layers ofReplica(String root) {
    return new Layers(
        root + ".replica",
        List.of(
            Set.of("supervision"),
            Set.of("server"),
            Set.of("group", "ping"),
            Set.of("folder"),
            Set.of("damage"),
            Set.of("correction"),
            Set.of("files"),
            Set.of("")));
  }

  /** The empty name is the package {@code storage} itself, with the interfaces. */
  static Layers ofStorage(String root) {
    return new Layers(
        root + ".storage",
        List.of(
            Set.of("database", "postgresql", "rocksdb"),
            Set.of("journal"),
            Set.of(""),
            Set.of("block", "damage", "format")));
  }

  /** The empty name is the package {@code task} itself, with the types that all tasks share. */
  static Layers ofTasks(String root) {
    return new Layers(
        root + ".task",
        List.of(
            Set.of("run"),
            Set.of("mail"),
            Set.of("command", "http", "isolation"),
            Set.of(""),
            Set.of("api", "host")));
  }

  /** The empty name is the package {@code ingest} itself, with the verticle. */
  static Layers ofIngest(String root) {
    return new Layers(
        root + ".verticle.ingest",
        List.of(
            Set.of(""),
            Set.of("tcp", "webhook", "websocket"),
            Set.of("grpc", "http", "source"),
            Set.of("batch"),
            Set.of("body")));
  }

  /** Each package is declared, and uses only lower layers. */
  ArchRule orderAllPackages() {
    return CompositeArchRule.of(containAllPackages()).and(useOnlyLowerLayers());
  }

  ArchRule useOnlyLowerLayers() {
    return rule(
        new ArchCondition<>("use only packages of lower layers, see Layers") {
          @Override
          public void check(JavaClass type, ConditionEvents events) {
            for (Dependency use : type.getDirectDependenciesFromSelf()) {
              if (!mayUse(type, use.getTargetClass().getBaseComponentType())) {
                events.add(SimpleConditionEvent.violated(use, use.getDescription()));
              }
            }
          }
        });
  }

  ArchRule containAllPackages() {
    return rule(
        new ArchCondition<>("be in a package that Layers declares") {
          @Override
          public void check(JavaClass type, ConditionEvents events) {
            if (layer(type) == UNDECLARED) {
              events.add(SimpleConditionEvent.violated(type, type.getName() + " is in no layer"));
            }
          }
        });
  }

  private ArchRule rule(ArchCondition<JavaClass> condition) {
    return classes().that().resideInAPackage(parent + "..").should(condition);
  }

  private boolean mayUse(JavaClass user, JavaClass used) {
    return layer(used) == UNDECLARED || layer(user) < layer(used) || name(user).equals(name(used));
  }

  private int layer(JavaClass type) {
    if (type.getName().startsWith(parent + ".")) {
      String name = name(type);
      for (int i = 0; i < layers.size(); i++) {
        if (layers.get(i).contains(name)) {
          return i;
        }
      }
    }
    return UNDECLARED;
  }

  private String name(JavaClass type) {
    String below = type.getName().substring(parent.length() + 1);
    return below.substring(0, Math.max(0, below.indexOf('.')));
  }
}
