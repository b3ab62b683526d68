package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The client that has sent a request, as the node sees it.
 *
 * @param json the object as the node sent it
 */
public record Identity(JsonMap json) implements View {

  /** The name of the client. */
  public String client() {
    return json.text("client");
  }

  /** The namespace of the request, in which the roles apply. */
  public String namespace() {
    return json.findText("namespace").orElse(Namespace.DEFAULT);
  }

  public List<String> roles() {
    return json.texts("roles");
  }

  /** The limits of the key. */
  public KeyScope scope() {
    return json.findObject("scope").map(KeyScope::of).orElse(KeyScope.NONE);
  }

  /** Returns whether it may not read data, such as inputs, results and error texts. */
  public boolean hidesData() {
    return KeyScope.hidesData(json);
  }

  /** The operations that the roles allow, by their ids in the OpenAPI file. */
  public List<String> operations() {
    return json.texts("operations");
  }

  /** The filter that limits the events of the client. */
  public JsonMap events() {
    return json.object("events");
  }
}
