package io.distric.endpoint;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.endpoint.EndpointRefusal.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The setting {@code each} of an endpoint, which divides a body into messages. Immutable. */
public final class EndpointList {

  private final Endpoint endpoint;
  private final Object[] steps;

  /** Names the list in errors. */
  private final String shown;

  /** An element of the list. An invalid one does not keep the others from being accepted. */
  public sealed interface Element {

    /** An element that is a message. */
    record Valid(EndpointMessage message) implements Element {}

    /** An element that is no object, or has no valid id or key. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Invalid(byte[] json, Problem problem) implements Element {}
  }

  private EndpointList(Endpoint endpoint, Expr each) {
    this.endpoint = endpoint;
    this.steps = FieldPaths.steps(EndpointSettings.list(each).orElseThrow());
    this.shown = steps.length == 0 ? "the body" : "the field " + ExpressionPrinter.print(each);
  }

  /** Reads a declaration that has no errors; empty if it has no {@code each}. */
  public static Optional<EndpointList> of(Configured declared) {
    return declared
        .find(SettingWord.EACH)
        .map(each -> new EndpointList(EndpointSettings.of(declared), each));
  }

  /**
   * Returns the elements in their order.
   *
   * @throws EndpointRefusal if the body has no such list, or too many elements
   */
  public List<Element> split(RequestHeaders headers, EndpointBody body, int elementsMax)
      throws EndpointRefusal {
    List<Value> values = values(body);
    if (values.isEmpty()) {
      return List.of();
    }
    if (values.size() > elementsMax) {
      throw new EndpointRefusal(
          Reason.LIMIT,
          ProblemCode.BATCH_TOO_LONG.problem(
              "%s has %d elements, but ingest.batchItemsMax and ingest.inflightMax allow %d; send shorter lists"
                  .formatted(shown, values.size(), elementsMax)));
    }
    // The default id of a scheme names the request. A field of that name in an element does not.
    PlaceReader.Found ofScheme =
        endpoint.requiresId()
            ? null
            : new PlaceReader(endpoint, headers, body.value(), "the request").id();
    List<byte[]> texts = Json.elements(body.json(), steps);
    List<Element> elements = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      PlaceReader places = new PlaceReader(endpoint, headers, values.get(i), "the element");
      try {
        checkObject(values.get(i));
        PlaceReader.Found id = endpoint.requiresId() ? places.id() : ofScheme;
        boolean shared = ofScheme != null || (id != null && id.onlyHeaders());
        String suffix = shared ? "#" + i : "";
        String own = id == null ? null : id.text() + suffix;
        elements.add(new Element.Valid(new EndpointMessage(texts.get(i), own, places.key())));
      } catch (EndpointRefusal e) {
        elements.add(new Element.Invalid(texts.get(i), e.problem()));
      }
    }
    return elements;
  }

  private List<Value> values(EndpointBody body) throws EndpointRefusal {
    Value list = Paths.all(body.value(), steps)[0];
    if (list instanceof Value.Items(var elements)) {
      return elements;
    }
    // Programs in Go write an empty list as null.
    if (list instanceof Value.Null) {
      return List.of();
    }
    throw EndpointRefusal.ofPayload(
        "%s is %s, but endpoint '%s' needs a JSON list there; check its setting 'each'"
            .formatted(
                shown, list instanceof Value.Missing ? "missing" : "not a list", endpoint.name()));
  }

  static void checkObject(Value element) throws EndpointRefusal {
    if (!(element instanceof Value.Fields)) {
      throw EndpointRefusal.ofPayload(
          "the element is not a JSON object, so it cannot be a message");
    }
  }
}
