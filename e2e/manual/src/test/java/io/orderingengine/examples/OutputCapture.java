package io.orderingengine.examples;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs a program, and captures the lines that it prints. */
public final class OutputCapture {
  private OutputCapture() {}

  /** A program that prints to the given stream or to {@link System#out}. */
  @FunctionalInterface
  public interface Program {
    void run(PrintStream out) throws Exception;
  }

  public static List<String> linesOf(Program program) throws Exception {
    var bytes = new ByteArrayOutputStream();
    PrintStream console = System.out;
    try (var out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
      System.setOut(out);
      program.run(out);
    } finally {
      System.setOut(console);
    }
    return bytes.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
