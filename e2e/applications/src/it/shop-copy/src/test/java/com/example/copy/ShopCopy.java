package com.example.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A copy of the example shop without its {@code demo} folders, and the processes that use it. */
final class ShopCopy implements AutoCloseable {
  private static final Pattern STARTED =
      Pattern.compile("(?s)Tomcat started on port (\\d+).*Started ShopApplication");
  private static final String SHORT_LIVED_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  final Path folder;
  private final List<Process> processes = new ArrayList<>();
  private String port = "0";

  ShopCopy(Path folder) throws IOException {
    this.folder = folder;
    Path example = Path.of(System.getProperty("example")).normalize();
    try (Stream<Path> files = Files.walk(example)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path name = example.relativize(file);
        if (!name.toString().matches("(.*/)?(demo|target|config)/.*")) {
          Files.createDirectories(folder.resolve(name).getParent());
          Files.copy(file, folder.resolve(name));
        }
      }
    }
  }

  static List<String> maven(String... arguments) {
    Stream<String> maven =
        Stream.of(
            System.getProperty("maven.home") + "/bin/mvn",
            "-B",
            "-ntp",
            "--settings=" + System.getProperty("maven.settings"),
            "-Dmaven.repo.local=" + System.getProperty("maven.repository"));
    return Stream.concat(maven, Stream.of(arguments)).toList();
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(List<String> command) throws IOException, InterruptedException {
    Path log = Files.createTempFile(folder, "run", ".log");
    Process process = start(command, log);
    boolean hasEnded = process.waitFor(15, TimeUnit.MINUTES);
    assertThat(hasEnded && process.exitValue() == 0).as(Files.readString(log)).isTrue();
    return Files.readString(log);
  }

  String shopLog() throws IOException {
    return Files.readString(folder.resolve("shop.log"));
  }

  /** Starts the shop on a free port, or on its earlier one, and returns its address. */
  String serve(List<String> command) throws IOException {
    Path log = folder.resolve("shop.log");
    Process process = start(command, log);
    await()
        .atMost(Duration.ofMinutes(10))
        .until(() -> !process.isAlive() || STARTED.matcher(Files.readString(log)).find());
    Matcher started = STARTED.matcher(Files.readString(log));
    assertThat(started.find()).as(Files.readString(log)).isTrue();
    port = started.group(1);
    return "http://localhost:" + port;
  }

  private Process start(List<String> command, Path log) throws IOException {
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().remove("MAVEN_OPTS");
    builder.environment().put("JAVA_TOOL_OPTIONS", SHORT_LIVED_JVM);
    builder.environment().put("SERVER_PORT", port);
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    processes.add(process);
    return process;
  }

  /** Ends all processes. */
  @Override
  public void close() {
    for (Process process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
    processes.clear();
  }
}
