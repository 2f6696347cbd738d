package io.orderingengine.soak;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * A database server or cluster, controlled by a script in the {@code servers} directory. Every
 * commit is written to disk or replicated before it is acknowledged.
 */
final class ScriptedDatabaseServer implements AutoCloseable {
  private final String script;
  private final List<String> urls;

  private ScriptedDatabaseServer(String script) throws IOException {
    this.script = script;
    urls = run("start").lines().toList();
  }

  /** Starts the server, and creates its data directory if necessary. */
  static ScriptedDatabaseServer start(String script) throws IOException {
    return new ScriptedDatabaseServer(script);
  }

  /** Returns the JDBC URL of each server that accepts writes. */
  List<String> urls() {
    return urls;
  }

  String url() {
    return urls.get(0);
  }

  /** Kills the server, or one node of the cluster. */
  void kill() throws IOException {
    run("kill");
  }

  /** Restarts the killed server or node. */
  void restart() throws IOException {
    run("start");
  }

  private String run(String action) throws IOException {
    long start = System.nanoTime();
    Process process = new ProcessBuilder(script, action).redirectError(Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(script + " " + action + " has failed");
    }
    System.err.printf(
        "%s took %d s%n", action, Duration.ofNanos(System.nanoTime() - start).toSeconds());
    return output.strip();
  }

  @Override
  public void close() throws IOException {
    run("stop");
  }
}
