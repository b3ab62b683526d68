package io.distric.verticle.requests;

import static io.distric.verticle.instances.RequestSelection.filled;

import io.distric.codec.JsonText;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields.Field;
import io.distric.verticle.instances.RequestSelection;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.RequestContent;
import io.distric.workflow.state.requests.RequestContent.Address;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;

/**
 * Writes dead letters that are not instances.
 *
 * @param isWhole false: leaves out long content, and the message of a start
 */
record RequestJson(JsonText out, boolean isWhole) {

  private static final int LISTED_BYTES_MAX = 1024;

  void write(DeadRequest request) {
    Address address = request.content().address();
    out.object().name("id").id(request.id()).name("kind").text(request.kind().word());
    out.name("failed_at").time(request.at());
    out.name("error").object().name("code").text(request.code());
    out.name("message").text(request.reason()).endObject();
    out.name("deliverable").bool(request.content().isDeliverable());
    out.optional("client", filled(address.sender()));
    out.optional("message_id", filled(address.messageId()));
    out.optional("rule_id", filled(address.ruleId()));
    out.optional("workflow_id", filled(address.workflow()));
    out.optional("business_key", address.key());
    UUID instance = address.instance();
    if (instance != null) {
      out.name("workflow_instance_id").id(instance);
    }
    out.optional("signal", filled(RequestSelection.signal(request)));
    write(request.content());
    out.endObject();
  }

  private void write(RequestContent content) {
    switch (content) {
      case RequestContent.LostSignal lost -> {
        writeTexts("labels", lost.reach().labels().values());
        writePayload(lost.reach().cancels() ? new byte[0] : lost.routed().signal().payload());
      }
      case RequestContent.SkippedStart start -> {
        writePayload(start.input());
        byte[] message = isWhole ? start.fields().bytes(Field.MESSAGE) : null;
        if (message != null) {
          out.name("message").raw(message);
        }
      }
      case RequestContent.Invalid(InvalidInput input) -> write(input);
      case RequestContent.Unlisted(_, long count) ->
          out.name("unlisted").number(count).name("size").number(0);
    }
  }

  private void write(InvalidInput input) {
    out.name("origin")
        .text(SourceOffset.name(input.origin().part()) + "/" + input.origin().offset());
    out.optional("content_type", input.contentType());
    MessageContext context = input.context();
    writeTexts("headers", context == null ? Map.of() : context.headers());
    byte[] content = input.content();
    out.name("size").number(content == null ? 0 : content.length);
    if (content == null || !shows(content)) {
      return;
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
      out.name("text").text(text);
    } catch (CharacterCodingException _) {
      out.name("base64").text(Base64.getEncoder().encodeToString(content));
    }
  }

  private void writePayload(byte[] json) {
    out.name("size").number(json.length);
    if (json.length > 0 && shows(json)) {
      out.name("payload").raw(json);
    }
  }

  private boolean shows(byte[] content) {
    return isWhole || content.length <= LISTED_BYTES_MAX;
  }

  private void writeTexts(String name, Map<String, String> texts) {
    if (!texts.isEmpty()) {
      out.name(name).object();
      texts.forEach((key, value) -> out.name(key).text(value));
      out.endObject();
    }
  }
}
