package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.CUP;
import static io.orderingengine.internal.order.mapper.TestRows.MUG;
import static io.orderingengine.internal.order.mapper.TestRows.paidByCard;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Refunds;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeptAmountEncodingTest {
  private static long refundedAsVersion8Reads(TestRows rows) {
    return OrderDecoder.decode(rows.rows(), List.of()).money().refunded();
  }

  @Test
  void nothingKeptIsStoredAsNull() {
    assertThat(paidByCard().takeBack(toStock(MUG, 1)).order().keptAmount()).isNull();
  }

  @Test
  void withheldMoneyIsStored() {
    TestRows rows = paidByCard().takeBack(toStock(MUG, 1).keep(Money.of(300)));
    assertThat(rows.order().keptAmount()).isEqualTo(300);
    assertThat(rows.facts().refunds().withheld()).isEqualTo(300);
  }

  @Test
  void valueOfExchangedUnitsIsStoredAsKept() {
    TestRows rows =
        paidByCard().takeBack(toStock(MUG, 1).keep(Money.of(300))).exchangeMugsForCups(2);
    assertThat(rows.order().keptAmount()).isEqualTo(2_300);
    assertThat(rows.facts().refunds().withheld()).isEqualTo(300);
    assertThat(refundedAsVersion8Reads(rows)).isEqualTo(700);
  }

  @Test
  void returnedReplacementIsNoLongerKept() {
    TestRows rows = paidByCard().exchangeMugsForCups(2).takeBack(toStock(CUP, 1));
    assertThat(rows.order().keptAmount()).isEqualTo(1_000);
    assertThat(refundedAsVersion8Reads(rows)).isEqualTo(1_000);
  }

  @Test
  void keptValueIsAtMostWhatMoneyRefundsLeave() {
    TestRows rows = paidByCard().exchangeMugsForCups(2).refund(2_500);
    assertThat(rows.order().keptAmount()).isEqualTo(500);
    assertThat(rows.order().otherRefunds()).isEqualTo(2_500);
    assertThat(refundedAsVersion8Reads(rows)).isEqualTo(2_500);
  }

  /** Version 8 refunds 400 by lowering {@code kept_amount}, and leaves {@code other_refunds}. */
  @Test
  void refundThatVersion8TookFromKeptValueIsRepaired() {
    TestRows rows = paidByCard().exchangeMugsForCups(2).withColumn("keptAmount", 1_600L);
    assertThat(rows.facts().refunds().ofMoney()).isEqualTo(400);
    assertThat(rows.facts().refunds().withheld()).isZero();

    rows.ship();
    assertThat(rows.order().keptAmount()).isEqualTo(2_000);
    assertThat(rows.order().otherRefunds()).isEqualTo(400);
  }

  @Test
  void negativeAmountWithoutExchangeIsLeftToAudit() {
    Refunds refunds = paidByCard().withColumn("keptAmount", -5L).facts().refunds();
    assertThat(refunds.withheld()).isEqualTo(-5);
    assertThat(refunds.ofMoney()).isZero();
  }
}
