package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.contract.support.TestReads;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the reports of waived amounts. */
@Tag("storage")
public abstract class WaiversContract extends AbstractInvoiceContract {
  private static final LocalDate FIRST = LocalDate.ofInstant(START, ZoneOffset.UTC);

  @Test
  void waiverIsNotTheCauseOfLaterCreditAtTheSameInstant() {
    OrderId id = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    engine.orders().payFromBalance(id, Money.of(100)).orElseThrow();
    engine.orders().waive(id, Money.of(70), "a").orElseThrow();
    engine.orders().payFromBalance(id, Money.of(40)).orElseThrow();

    assertThat(engine.orders().history(id))
        .extracting(OrderHistoryEntry::type, entry -> entry.balanceChange().amount())
        .contains(
            tuple(OrderHistoryType.REFUNDED, 0L),
            tuple(OrderHistoryType.RETURNED_TO_BALANCE, -60L));
  }

  @Test
  void waiversCountPerOrderAndOnTheirOwnDay() {
    OrderId abandoned = order;
    engine.orders().waive(abandoned, Money.of(70), "a").orElseThrow();
    cancel();
    accept(cart(ada, mug, 3));
    takeBackOne();
    refund(100);
    Instant midnight = FIRST.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    clock.advance(Duration.between(START, midnight));
    received("c", 600);
    refund(350); // 300 are deducted, and 50 are refunded
    refund(10);
    assertThat(TestReads.waived(engine, order)).isEqualTo(Money.of(400));
    assertThat(TestReads.waived(engine, abandoned)).isEqualTo(Money.of(70));
    assertThat(engine.reports().waived(FIRST, FIRST.plusDays(2), ZoneOffset.UTC))
        .containsExactly(
            entry(FIRST, Money.of(170)),
            entry(FIRST.plusDays(1), Money.of(300)),
            entry(FIRST.plusDays(2), Money.ZERO));
    assertThat(engine.reports().waived(FIRST, FIRST, ZoneOffset.UTC))
        .containsExactly(entry(FIRST, Money.of(170)));
    assertThat(engine.reports().waived(FIRST, FIRST, ZoneOffset.ofHours(-1)))
        .containsExactly(entry(FIRST, Money.of(470)));
    assertBadArgument(
        () -> engine.reports().waived(FIRST, FIRST.minusDays(1), ZoneOffset.UTC),
        "last",
        "1 to 366 days");
  }
}
