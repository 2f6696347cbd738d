package io.orderingengine.jdbi.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DataFidelityScenario;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests the store under a default locale that formats numbers with non-ASCII digits, which SQL does
 * not accept.
 */
@Tag("everything")
@Isolated("it changes the locale of the JVM")
class DefaultLocaleTest {
  private static final Locale EGYPT = Locale.forLanguageTag("ar-EG");

  @OnEachDatabase
  void resultsAreUnchangedIfLocaleUsesArabicDigits(DatabaseKind kind) {
    assertThat(String.format(EGYPT, "%d", 1)).isNotEqualTo("1");
    assertThat(runScenario(kind, EGYPT)).isEqualTo(runScenario(kind, Locale.US));
  }

  private static List<String> runScenario(DatabaseKind kind, Locale locale) {
    Locale before = Locale.getDefault();
    try (HikariDataSource pool = TestDatabase.pool(kind.newDatabase())) {
      Locale.setDefault(locale);
      Schema.in(pool).migrate();
      return DataFidelityScenario.in(JdbiStore.of(pool).build());
    } finally {
      Locale.setDefault(before);
    }
  }
}
