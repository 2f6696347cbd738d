package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.EachDatabase;
import io.orderingengine.jdbi.fixture.Host;
import io.orderingengine.jdbi.fixture.MugShop;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The transaction of a method that has inherited {@code @Transactional(readOnly = true)} from its
 * class.
 */
class ReadOnlyTransactionTest {
  @OnEachDatabase
  void readsWorkAndACommandSaysWhatToDo(EachDatabase kind) {
    try (TestDatabase database = kind.take();
        OrderingStore books = database.open();
        MugShop shop = new MugShop(books, Duration.ofSeconds(5))) {
      var readOnly =
          new TransactionTemplate(new DataSourceTransactionManager(database.dataSource()));
      readOnly.setReadOnly(true);
      MugShop joined =
          shop.startedAnew(
              JdbiStore.of(database.dataSource())
                  .joining(() -> Host.inSpring(database.dataSource()))
                  .tablePrefix(database.prefix())
                  .build());

      readOnly.executeWithoutResult(
          status -> {
            assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
            if (kind == EachDatabase.H2) {
              joined.buy().orElseThrow();
            } else {
              assertThatThrownBy(joined::buy)
                  .isInstanceOf(IllegalStateException.class)
                  .hasMessageContaining("annotate the method that begins it with @Transactional");
            }
            assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
          });
      shop.assertSold(books, kind == EachDatabase.H2 ? 1 : 0);
      joined.close();
    }
  }
}
