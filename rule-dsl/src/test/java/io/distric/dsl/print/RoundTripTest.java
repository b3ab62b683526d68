package io.distric.dsl.print;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.read.ExpressionReader;
import io.distric.dsl.read.ReadLimits;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

class RoundTripTest {

  private static final int ROUNDS = Integer.getInteger("distric.rounds", Cases.of(25, 400));

  private final long seed = Seed.get();
  private final SourceReader reader = new SourceReader();

  @Test
  void shouldReadPrintedExpressionsUnchanged() {
    // given
    RandomExprs exprs = new RandomExprs(RandomGeneratorFactory.of("L64X128MixRandom").create(seed));
    ExpressionReader expressions = new ExpressionReader(ReadLimits.STANDARD);

    for (int i = 0; i < 10 * ROUNDS; i++) {
      // when
      Expr expr = exprs.expr(5);
      String text = ExpressionPrinter.print(expr);
      Diagnostics diagnostics = new Diagnostics("text", 10);
      Optional<Expr> read = expressions.read(text, diagnostics);

      // then
      assertEquals(List.of(), diagnostics.list(), text);
      assertEquals(Optional.of(expr), read, text);
    }
  }

  @Test
  void shouldReadPrintedModelsUnchanged() {
    // given
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    RandomModels models = new RandomModels(random);
    RandomComments comments = new RandomComments(random);

    for (int i = 0; i < ROUNDS; i++) {
      // when
      Model bare = models.model();
      Model model = i % 2 == 0 ? bare : comments.on(bare);
      String yaml = FileFormat.YAML.print(model);
      String json = FileFormat.JSON.print(model);
      ReadResult fromYaml = reader.read(new SourceText("a.yaml", yaml));
      String language = LanguagePrinter.print(model);
      ReadResult fromLanguage = reader.read(new SourceText("a.distric", language));
      ReadResult fromJson = reader.read(new SourceText("a.json", json));

      // then
      assertFalse(fromYaml.hasErrors(), yaml);
      assertEquals(model, fromYaml.model(), yaml);
      assertFalse(fromJson.hasErrors(), json);
      assertEquals(model, fromJson.model(), json);
      assertFalse(fromLanguage.hasErrors(), () -> fromLanguage.diagnostics() + "\n" + language);
      assertEquals(model, fromLanguage.model(), language);
      assertEquals(language, LanguagePrinter.print(fromLanguage.model()));
      assertEquals(yaml, FileFormat.YAML.print(fromYaml.model()));
      assertEquals(json, FileFormat.JSON.print(fromJson.model()));
    }
  }

  @Test
  void shouldNotRepeatTheCommentOfAField() {
    // given
    String schema =
        "schema Order {\n  // Start\n  sale_when: string\n  sale_conditions: string\n}\n";

    // when
    String yaml =
        FileFormat.YAML.print(new SourceReader().read(new SourceText("a.distric", schema)).model());

    // then
    assertEquals(yaml.indexOf("# Start"), yaml.lastIndexOf("# Start"), yaml);
  }

  @Test
  void shouldKeepTheCommentOfAConstantWithTheNameOfAKey() {
    // given
    SourceText source = new SourceText("a.distric", "// The limit\nconst conditions = 5\n");

    // when
    String yaml = FileFormat.YAML.print(new SourceReader().read(source).model());

    // then
    assertTrue(yaml.contains("# The limit"), yaml);
  }
}
