package io.orderingengine.contract.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests best sellers for calendar days and months in the shop's time zone. */
@Tag("storage")
abstract class BestSellerPeriodsContract extends StoreContract {
  private static final ZoneId INDIA = ZoneId.of("Asia/Kolkata");
  private static final LocalDate DAY = LocalDate.of(2026, 7, 1);
  private static final Duration MOMENT = Duration.of(1, ChronoUnit.MICROS);

  private UserId ada;
  private ProductOptionId mug;

  @BeforeEach
  void openShop() {
    ada = user(1_000);
    mug = option(1, 1_000);
  }

  private OrderId sell(Instant time, long units) {
    clock.set(time);
    return engine.orders().checkout(cart(ada, mug, units)).orElseThrow().id();
  }

  private long sold(Instant from, Instant until) {
    return engine.catalog().bestSellers(from, until, 5).stream().mapToLong(BestSeller::units).sum();
  }

  private long sold(LocalDate from, LocalDate until, ZoneId zone) {
    return sold(start(from, zone), start(until, zone));
  }

  private static Instant start(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toInstant();
  }

  /** Sells 3 units within the period, 10 units just before it, and 100 units just after it. */
  private void sellAround(Instant from, Instant until) {
    sell(from.minus(MOMENT), 10);
    sell(from, 1);
    sell(until.minus(MOMENT), 2);
    sell(until, 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Asia/Seoul", "Asia/Kolkata", "Asia/Kathmandu", "Pacific/Chatham"})
  void dayBeginsAtLocalMidnightInEachTimeZone(ZoneId zone) {
    sellAround(start(DAY, zone), start(DAY.plusDays(1), zone));
    assertThat(sold(DAY.minusDays(1), DAY.plusDays(2), zone)).isEqualTo(113);
    assertThat(sold(DAY, DAY.plusDays(1), zone)).as("after rows were merged").isEqualTo(3);
  }

  @Test
  void monthCanBeQueriedUntilEndOfNextMonth() {
    LocalDate august = DAY.plusMonths(1);
    sellAround(start(DAY, INDIA), start(august, INDIA));
    clock.advance(Duration.ofHours(9));
    assertThat(sold(DAY, august, INDIA)).as("on the next morning").isEqualTo(3);
    clock.set(start(august.plusMonths(1), INDIA).minus(MOMENT));
    assertThat(sold(DAY, august, INDIA)).as("at the end of the next month").isEqualTo(3);
  }

  /** Replaces all sales rows with the hourly rows that an earlier version would have written. */
  private void countByTheHour() {
    var changes = Changes.builder();
    for (SalesRow row : store.queries().chunk(Table.SALES, 0, 100)) {
      Instant hour = row.createdAt().truncatedTo(ChronoUnit.HOURS);
      changes
          .delete(Table.SALES, row)
          .insert(Table.SALES, new SalesRow(store.reserveIds(1), row.units(), hour));
    }
    store.commit(changes.build());
  }

  @Test
  void hourlySalesRowsFromEarlierVersionAreCounted() {
    LocalDate next = DAY.plusDays(1);
    sell(start(DAY, INDIA).minus(MOMENT), 1);
    OrderId returned = sell(start(DAY, INDIA).plus(MOMENT), 20);
    sell(start(DAY, INDIA).plus(MOMENT), 300);
    countByTheHour();
    assertThat(sold(DAY, next, ZoneOffset.UTC)).isZero();
    assertThat(sold(DAY.minusDays(1), DAY, ZoneOffset.UTC)).isEqualTo(321);
    assertThat(sold(DAY.minusDays(1), DAY, INDIA) + sold(DAY, next, INDIA)).isEqualTo(321);
    engine.orders().cancel(returned).orElseThrow();
    assertThat(sold(DAY.minusDays(1), DAY, ZoneOffset.UTC)).isEqualTo(301);
    assertThat(sold(DAY.minusDays(1), next, INDIA)).as("from half past").isEqualTo(301);
  }
}
