package io.orderingengine.benchmarks.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A folder with JMH's results, in one JSON file per scenario. */
record ResultFolder(Path path) {
  Path json(BenchmarkScenario scenario) {
    return path.resolve(scenario.name() + ".json");
  }

  Path log() {
    return path.resolve("jmh.log");
  }

  boolean has(BenchmarkScenario scenario) {
    return Files.exists(json(scenario));
  }

  void delete(List<BenchmarkScenario> scenarios) throws IOException {
    for (BenchmarkScenario scenario : scenarios) {
      Files.deleteIfExists(json(scenario));
    }
  }

  /** Reads those of the scenarios that have been measured. */
  List<ScenarioComparison> read(List<BenchmarkScenario> scenarios) throws IOException {
    List<ScenarioComparison> comparisons = new ArrayList<>();
    for (BenchmarkScenario scenario : scenarios.stream().filter(this::has).toList()) {
      try {
        JsonArray results =
            JsonParser.parseString(Files.readString(json(scenario))).getAsJsonArray();
        comparisons.add(
            new ScenarioComparison(
                scenario, results.asList().stream().map(JsonElement::getAsJsonObject).toList()));
      } catch (JsonParseException | IllegalStateException damaged) {
        throw new IOException(
            json(scenario) + " is damaged: measure it again with --resume " + scenario.name(),
            damaged);
      }
    }
    return comparisons;
  }

  /** Writes a copy that suits a repository, without the JVM's path and the latency histograms. */
  void writeCompact(ScenarioComparison comparison) throws IOException {
    var text = new StringJoiner(",\n", "[\n", "\n]\n");
    for (JsonObject result : comparison.results()) {
      JsonObject copy = result.deepCopy();
      copy.remove("jvm");
      copy.getAsJsonObject("primaryMetric").remove("rawDataHistogram");
      text.add(copy.toString());
    }
    Files.writeString(json(comparison.scenario()), text.toString());
  }
}
