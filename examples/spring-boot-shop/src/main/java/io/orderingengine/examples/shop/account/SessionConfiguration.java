package io.orderingengine.examples.shop.account;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializationFailedException;
import org.springframework.core.serializer.support.SerializingConverter;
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

  /**
   * Drops a stored cart or login whose class you have renamed or changed, so that its visitor
   * starts again.
   */
  @Bean
  @SuppressWarnings("NullAway") // a converter may return null, which addConverter does not declare
  SessionRepositoryCustomizer<JdbcIndexedSessionRepository> dropUnreadableAttributes() {
    var conversions = new GenericConversionService();
    conversions.addConverter(Object.class, byte[].class, new SerializingConverter());
    conversions.addConverter(byte[].class, Object.class, SessionConfiguration::readOrNull);
    return sessions -> sessions.setConversionService(conversions);
  }

  private static @Nullable Object readOrNull(byte[] stored) {
    try {
      return new DeserializingConverter(SessionConfiguration.class.getClassLoader())
          .convert(stored);
    } catch (SerializationFailedException unreadable) {
      return null;
    }
  }
}
