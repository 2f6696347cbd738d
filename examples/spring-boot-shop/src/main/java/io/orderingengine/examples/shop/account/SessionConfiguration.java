package io.orderingengine.examples.shop.account;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.MySqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer;

/** Configures Spring Session, which keeps carts and logins in the database. */
@Configuration(proxyBeanMethods = false)
final class SessionConfiguration {
  /** Uses an upsert, because an insert fails if a concurrent request has added the attribute. */
  @Bean
  SessionRepositoryCustomizer<JdbcIndexedSessionRepository> upsertAttributes(
      @Value("${spring.datasource.url}") String url) {
    return switch (DatabaseDriver.fromJdbcUrl(url)) {
      case POSTGRESQL -> new PostgreSqlJdbcIndexedSessionRepositoryCustomizer();
      case MYSQL, MARIADB -> new MySqlJdbcIndexedSessionRepositoryCustomizer();
      default ->
          h2 ->
              h2.setCreateSessionAttributeQuery(
                  "MERGE INTO %TABLE_NAME%_ATTRIBUTES VALUES (?, ?, ?)");
    };
  }
}
