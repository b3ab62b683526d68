package io.distric.workflow.ledger;

import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import java.util.UUID;

/**
 * A request as the provider gets it.
 *
 * @param place the place of the task; for an undo, that of the task that it undoes
 * @param instance the instance that sends it
 */
record Request(String key, String body, boolean undoes, Place place, UUID instance) {

  static final String MAKE = "bank.make";
  static final String UNDO = "bank.undo";

  static Request of(Assignment task, Catalog catalog) {
    String body = EngineRig.text(task.input());
    String at = field(body, "at");
    if (at.isEmpty()) {
      throw new IllegalStateException("task '" + task.step() + "' lacks its place: " + body);
    }
    Place place = Place.of(at, catalog);
    return new Request(
        task.idempotencyKey(), body, task.type().equals(UNDO), place, task.instance());
  }

  /** Returns a key that differs for each body, as one that a task sets itself should. */
  static String ownKey(String at, String values, String form) {
    return "own " + at + " " + values + " " + form;
  }

  /** Returns a text field of a flat JSON object, or an empty text. */
  static String field(String json, String name) {
    int start = json.indexOf("\"" + name + "\":\"");
    int value = start + name.length() + 4;
    return start < 0 ? "" : json.substring(value, json.indexOf('"', value));
  }

  String values() {
    return field(body, "v");
  }

  /** Returns the id of the effect that an undo names, or 0. */
  int effectId() {
    String id = field(body, "id");
    return id.isEmpty() ? 0 : Integer.parseInt(id);
  }

  @Override
  public String toString() {
    return (undoes ? "undo " : "make ") + body.replace("\"", "") + " key " + key;
  }
}
