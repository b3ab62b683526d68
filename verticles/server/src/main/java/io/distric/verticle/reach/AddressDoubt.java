package io.distric.verticle.reach;

import io.distric.telemetry.Health;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An address that a coordinator has not adopted for another one. The health check {@value #CHECK}
 * passes it to {@code distric doctor}.
 *
 * @param from node id of the caller
 * @param called the address at which it calls the logs of {@code node}
 * @param stated the address that it has not adopted
 * @param twice whether two running coordinators state this node id
 */
public record AddressDoubt(String from, String node, String called, String stated, boolean twice) {

  public static final String CHECK = "addresses";

  public String sentence() {
    return "%s calls %s at %s, but %s states the address %s"
        .formatted(from, node, called, twice ? "a second coordinator with this id" : node, stated);
  }

  /** Returns the result of the health check. The node stays ready. */
  public static Health.Result toHealth(List<AddressDoubt> doubts) {
    Map<String, String> parts = new HashMap<>();
    for (int i = 0; i < doubts.size(); i++) {
      AddressDoubt doubt = doubts.get(i);
      parts.put(i + ".from", doubt.from);
      parts.put(i + ".node", doubt.node);
      parts.put(i + ".called", doubt.called);
      parts.put(i + ".stated", doubt.stated);
      parts.put(i + ".twice", Boolean.toString(doubt.twice));
    }
    String detail = doubts.stream().map(AddressDoubt::sentence).collect(Collectors.joining("; "));
    return new Health.Result(true, detail, parts);
  }

  /** Reads the parts of {@link #toHealth}. */
  public static List<AddressDoubt> ofParts(JsonObject parts) {
    return IntStream.iterate(0, i -> parts.containsKey(i + ".from"), i -> i + 1)
        .mapToObj(
            i ->
                new AddressDoubt(
                    parts.getString(i + ".from"),
                    parts.getString(i + ".node"),
                    parts.getString(i + ".called"),
                    parts.getString(i + ".stated"),
                    Boolean.parseBoolean(parts.getString(i + ".twice"))))
        .toList();
  }

  /** Says what an operator can do. */
  public String advice() {
    return twice
        ? ("one of them runs on a copy of the data folder, or has a wrong node.id; stop it. If the"
                + " one at %s remains, run 'distric cluster add %s'")
            .formatted(stated, node)
        : ("if %s has moved there, run 'distric cluster add %s', and correct cluster.coordinators"
                + " for later starts. If it is a copy, stop it")
            .formatted(node, node);
  }
}
