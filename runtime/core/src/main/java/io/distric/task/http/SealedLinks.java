package io.distric.task.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.task.PlainJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces a link with a {@link LinkSeal} in the input of an HTTP task by its address. */
public final class SealedLinks {

  /** Only a query can follow the sealed part, so that data cannot change its host or path. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?s)" + Pattern.quote(LinkSeal.PREFIX) + "([^:\\s]{1,1000}):([\\w-]++)(?:[?&](.*))?");

  /** Data can name the secrets, and each costs a request to a store. */
  private static final int NAMES_MAX = 16;

  private SealedLinks() {}

  /** A search is much faster than parsing. */
  public static boolean mayBeIn(byte[] input) {
    return new String(input, ISO_8859_1).contains(LinkSeal.PREFIX);
  }

  /**
   * Returns the attempt with the address of its link, or as it is without one.
   *
   * @param used gets the secrets of the link, which count as secrets of the task
   */
  public static Assignment open(Assignment task, AttemptSecrets used)
      throws UnresolvedException, InterruptedException {
    if (!mayBeIn(task.input())) {
      return task;
    }
    TaskReferences references = task.references();
    String name = references.connection() == null ? "url" : TaskConnection.PATH;
    Map<String, Object> input = used.fill(task.input(), List.of(), Set.of());
    if (!(input.get(name) instanceof String given) || !given.startsWith(LinkSeal.PREFIX)) {
      return task;
    }
    Matcher link = LINK.matcher(given);
    if (!link.matches()) {
      throw new UnresolvedException(
          TaskError.BAD_INPUT,
          name
              + " is a changed link of a secret address; only a query can be added to such a link");
    }
    String address = address(link, used);
    int replaced = link.end(2);
    if (link.group(3) != null) {
      // The link hides whether its address has a query. Without one, & would continue the path.
      address += address.contains("?") ? "&" : "?";
      replaced++;
    }
    input.put(name, address + given.substring(replaced));
    List<SecretText> texts = new ArrayList<>();
    for (SecretText text : references.secrets()) {
      texts.add(text.pointer().equals("/" + name) ? beginning(text, replaced, address) : text);
    }
    return task.with(
        task.deadline(),
        PlainJson.write(input),
        new TaskReferences(texts, references.connection(), references.guard()));
  }

  /** One error for all causes does not tell the sender of a forged link which secrets exist. */
  private static String address(Matcher link, AttemptSecrets used)
      throws UnresolvedException, InterruptedException {
    List<String> names = List.of(link.group(1).split(",", NAMES_MAX));
    Optional<String> address;
    try {
      address = used.ofLink(names).open(link.group(2));
    } catch (UnresolvedException e) {
      address = Optional.empty();
    }
    return address.orElseThrow(
        () ->
            new UnresolvedException(
                TaskError.SECRET_MISSING,
                ("the link needs the instance and the value of the secret '%s' that have read it,"
                     + " but this is another instance, or the worker has another value or none; if"
                     + " the secret was changed, retry the instance from the task that reads the"
                     + " first page")
                    .formatted(link.group(1))));
  }

  /** Replaces the first characters of a text to which the author has added further secrets. */
  private static SecretText beginning(SecretText text, int length, String address)
      throws UnresolvedException {
    List<SecretText.Part> parts = new ArrayList<>(text.parts());
    SecretText.Part first = parts.getFirst();
    if (first.secret() || first.text().length() < length) {
      throw new UnresolvedException(TaskError.BAD_INPUT, "a link cannot begin with a secret");
    }
    parts.set(0, new SecretText.Part(address + first.text().substring(length), false));
    return new SecretText(text.pointer(), parts);
  }
}
