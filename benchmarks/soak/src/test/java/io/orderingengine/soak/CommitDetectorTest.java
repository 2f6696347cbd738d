package io.orderingengine.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.soak.CommitDetector.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommitDetectorTest {
  private final CommitDetector detector = new CommitDetector();

  private static List<String> commitsOf(String database) throws IOException {
    return Files.readAllLines(Path.of("../../docs/reference/statements", database + ".sql"))
        .stream()
        .filter(line -> line.contains("UPDATE ordering_commit_marker"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "mariadb", "mysql"})
  void recognizesTheCommitsThatTheStoreSends(String database) throws IOException {
    assertThat(commitsOf(database)).map(detector::classify).containsOnly(Request.COMMIT);
  }

  @Test
  void recognizesAPreparedCommitByItsName() throws IOException {
    String parse = "P....S_12\0SELECT 1\0P....S_1\0" + commitsOf("postgresql").get(0);
    assertThat(detector.classify(parse)).isEqualTo(Request.COMMIT);

    assertThat(detector.classify("B....\0S_1\0")).isEqualTo(Request.PREPARED_COMMIT);
    assertThat(detector.classify("B....\0S_12\0")).isEqualTo(Request.OTHER);
    assertThat(detector.classify("C....SS_1\0")).isEqualTo(Request.OTHER);
  }

  @Test
  void ignoresTheQueryForAnOutcome() {
    assertThat(detector.classify("SET transaction_number = CASE WHEN transaction_number < 2"))
        .isEqualTo(Request.OTHER);
  }
}
