package com.example.shop;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@Tag("newest-boot")
class PostgreSqlTests extends JpaShopSuite {
  /** Starts an embedded PostgreSQL server, which stops when the JVM exits. */
  @DynamicPropertySource
  static void start(DynamicPropertyRegistry properties) throws IOException {
    EmbeddedPostgres server =
        EmbeddedPostgres.builder()
            .setOverrideWorkingDirectory(Path.of("target", "postgresql").toAbsolutePath().toFile())
            .start();
    properties.add("spring.datasource.url", () -> server.getJdbcUrl("postgres", "postgres"));
  }

  @Override
  void killSession(JdbcTemplate database) {
    Long id = database.queryForObject("SELECT pg_backend_pid()", Long.class);
    String kill = "SELECT pg_terminate_backend(" + id + ", 30000)";
    CompletableFuture.runAsync(() -> database.execute(kill)).join();
  }
}
