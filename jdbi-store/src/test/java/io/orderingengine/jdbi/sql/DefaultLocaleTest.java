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

/** A JVM whose locale writes numbers with other digits than SQL has. */
@Tag("everything")
@Isolated("it changes the locale of the JVM")
class DefaultLocaleTest {
  private static final Locale EGYPT = Locale.forLanguageTag("ar-EG");

  @OnEachDatabase
  void changesNothing(DatabaseKind kind) {
    assertThat(String.format(EGYPT, "%d", 1)).isNotEqualTo("1");
    assertThat(day(kind, EGYPT)).isEqualTo(day(kind, Locale.US));
  }

  private static List<String> day(DatabaseKind kind, Locale locale) {
    Locale before = Locale.getDefault();
    try (HikariDataSource pool = TestDatabase.pool(kind.newDatabase())) {
      Locale.setDefault(locale);
      Schema.in(pool).createIfMissing();
      return DataFidelityScenario.in(JdbiStore.of(pool).build());
    } finally {
      Locale.setDefault(before);
    }
  }
}
