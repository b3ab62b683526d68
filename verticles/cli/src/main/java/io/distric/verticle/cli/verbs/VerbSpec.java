package io.distric.verticle.cli.verbs;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes the subcommand for an enum constant.
 *
 * <p>A list of options has their long names, with spaces between them.
 *
 * <p>To list all options of a {@code @Mixin}, write the name of its field.
 *
 * <p>To ignore or refuse surplus arguments, list {@code ARGUMENTS}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface VerbSpec {

  /** Paragraphs of the help. The list of verbs shows the first one. */
  String[] description();

  /** One word for each argument, as in {@code NAME [KEY...]}. */
  String arguments() default "";

  /** The options that have an effect. */
  String options() default "";

  /** Descriptions of options that are special for this verb, as in {@code --all Every host.} */
  String[] optionTexts() default {};

  /** Exceptions from {@link Verbs#ignoring}. */
  String refuses() default "";

  /** The words of an example that follow the verb. */
  String example() default "";
}
