package com.example.wallet;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

final class PostgreSqlWalletTest extends WalletSuite {
  @Override
  String createDatabase() throws IOException {
    return EmbeddedPostgres.builder()
        .setOverrideWorkingDirectory(Path.of("target", "postgresql").toAbsolutePath().toFile())
        .setPGStartupWait(Duration.ofMinutes(1))
        .start()
        .getJdbcUrl("postgres", "postgres");
  }
}
