package io.distric.verticle.cli.node;

import io.distric.api.ProblemCode;
import io.distric.dsl.read.yaml.TabScanner;
import io.distric.dsl.source.TextFiles;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * The option {@code -conf} of {@code distric run}: a file, or a JSON object. The launcher of Vert.x
 * reads only JSON, and ignores wrong files.
 */
final class ConfOption {

  /** Numbers in their usual form. {@code 12e4} is not one of them, because it can be an id. */
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

  private ConfOption() {}

  /** Reads numbers in another form as text, as the configuration files of nodes do. */
  private static final class PlainNumbers extends JsonSchema {
    @Override
    public ScalarResolver getScalarResolver() {
      ScalarResolver all = super.getScalarResolver();
      return (text, implicit) -> {
        Tag tag = all.resolve(text, implicit);
        return tag.equals(Tag.FLOAT) && !NUMBER.matcher(text).matches() ? Tag.STR : tag;
      };
    }
  }

  /** Replaces the file by its content, as JSON. */
  static List<String> read(List<String> arguments) throws CliException, IOException {
    List<String> read = new ArrayList<>();
    for (String argument : arguments) {
      boolean joined = argument.matches("(?is)--?conf=.*");
      read.addAll(joined ? List.of(argument.split("=", 2)) : List.of(argument));
    }
    for (int i = 1; i < read.size(); i++) {
      if (read.get(i - 1).matches("(?i)--?conf") && !read.get(i).stripLeading().startsWith("{")) {
        read.set(i, json(Path.of(read.get(i))));
      }
    }
    return read;
  }

  private static String json(Path file) throws CliException, IOException {
    try {
      LoadSettings settings =
          LoadSettings.builder()
              .setLabel(file.toString())
              .setAllowNonScalarKeys(true)
              .setSchema(new PlainNumbers())
              .build();
      String text = TextFiles.decode(Files.readAllBytes(file), file.toString());
      Parser parser = new ParserImpl(settings, TabScanner.of(settings, text));
      Object content =
          new StandardConstructor(settings)
              .constructSingleDocument(new Composer(settings, parser).getSingleNode());
      if (content instanceof Map<?, ?> map) {
        JsonObject json = new JsonObject();
        map.forEach((key, value) -> json.put(String.valueOf(key), value));
        return json.encode();
      }
    } catch (YamlEngineException wrong) {
      throw invalid(file, "is neither YAML nor JSON: " + wrong.getMessage());
    }
    throw invalid(file, "must contain an object, such as http: {port: 8081}");
  }

  private static CliException invalid(Path file, String problem) {
    return CliException.of(
        ProblemCode.BAD_CONFIGURATION, "the file '" + file + "' " + problem, ExitCode.USAGE);
  }
}
