package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests engine calls in a read-only transaction. This happens, for example, when a method inherits
 * {@code @Transactional(readOnly = true)} from its class.
 */
class ReadOnlyTransactionTest {
  @OnEachDatabase
  @Tag("everything")
  void readsSucceedButCommandsFailWithHelpfulMessage(DatabaseKind kind) {
    try (TestDatabase database = kind.take();
        OrderingStore verificationStore = database.open();
        MugShopFixture shop = new MugShopFixture(verificationStore, Duration.ofSeconds(5))) {
      var readOnly =
          new TransactionTemplate(new DataSourceTransactionManager(database.dataSource()));
      readOnly.setReadOnly(true);
      MugShopFixture joined =
          shop.restartedWith(
              JdbiStore.of(database.dataSource())
                  .joining(
                      tracking(
                          () ->
                              TransactionFramework.currentSpringConnection(database.dataSource())))
                  .tablePrefix(database.prefix())
                  .build());

      readOnly.executeWithoutResult(
          status -> {
            assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
            if (kind == DatabaseKind.H2) {
              joined.buy().orElseThrow();
            } else {
              assertThatThrownBy(joined::buy)
                  .isInstanceOf(IllegalStateException.class)
                  .hasMessageContaining("annotate the method that begins it with @Transactional");
            }
            assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
          });
      shop.assertSold(verificationStore, kind == DatabaseKind.H2 ? 1 : 0);
      joined.close();
    }
  }
}
