package io.distric.task.command;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** The program that ends the commands of a worker that has died. {@link Supervisor} starts it. */
final class Orphans {

  private Orphans() {}

  /** Each argument is a {@link ProcessFamily.Root}. */
  public static void main(String[] arguments) throws IOException {
    PrintStream log =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    new ProcessFamily(
            ProcessTable.ofThisSystem(),
            Stream.of(arguments).map(ProcessFamily.Root::parse).toList())
        .end("the worker has ended before its commands", log::println);
  }
}
