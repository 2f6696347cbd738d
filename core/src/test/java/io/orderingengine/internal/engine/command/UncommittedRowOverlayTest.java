package io.orderingengine.internal.engine.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.FoundRows;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class UncommittedRowOverlayTest {
  private static final Instant BEFORE = Instant.parse("2026-03-01T10:00:00Z");
  private static final Instant NOW = BEFORE.plusSeconds(1);

  private static final BalanceRow BALANCE = new BalanceRow(1, 1, 10, BEFORE, BEFORE);
  private static final IssuedCouponRow ISSUED =
      new IssuedCouponRow(5, 1, 2, IssuedCouponStatus.ISSUED, null, NOW, BEFORE);
  private static final UniqueKey<IssuedCouponRow> HELD = Table.ISSUED_COUPONS.key(1L, 2L);

  private final FoundRows read =
      new FoundRows(
          RowKeys.builder()
              .row(Table.BALANCES, BALANCE.id())
              .row(Table.ISSUED_COUPONS, ISSUED.id())
              .row(HELD)
              .build());
  private final UncommittedRowOverlay rows = new UncommittedRowOverlay(read);

  private void topUp(long amount) {
    BalanceRow row = rows.find(Table.BALANCES, 1);
    rows.apply(Changes.builder().update(Table.BALANCES, row, row.plus(amount, NOW)).build());
  }

  @Test
  void laterReadsSeeMergedUpdates() {
    read.add(Table.BALANCES, BALANCE);
    topUp(5);
    topUp(-3);
    var after = new BalanceRow(1, 1, 12, BEFORE, NOW);
    assertThat(rows.find(Table.BALANCES, 1)).isEqualTo(after);
    assertThat(rows.changes().updates(Table.BALANCES))
        .containsExactly(new Update<>(BALANCE, after));
  }

  @Test
  void nothingIsWrittenWhenChangesAreEmpty() {
    read.add(Table.BALANCES, BALANCE);
    rows.apply(Changes.none());
    assertThat(rows.changes().isEmpty()).isTrue();
    assertThat(rows.find(Table.BALANCES, 1)).isSameAs(BALANCE);
  }

  @Test
  void updatedRowIsVisibleByIdAndByUniqueKey() {
    read.add(Table.ISSUED_COUPONS, ISSUED);
    read.add(HELD, ISSUED);
    IssuedCouponRow used = ISSUED.with(IssuedCouponStatus.USED, NOW);
    rows.apply(Changes.builder().update(Table.ISSUED_COUPONS, ISSUED, used).build());
    assertThat(rows.find(Table.ISSUED_COUPONS, 5)).isEqualTo(used);
    assertThat(rows.find(HELD)).isEqualTo(used);
  }

  @Test
  void insertedRowIsVisibleByUniqueKey() {
    assertThat(rows.find(HELD)).isNull();
    rows.apply(Changes.builder().insert(Table.ISSUED_COUPONS, ISSUED).build());
    assertThat(rows.find(HELD)).isEqualTo(ISSUED);
  }

  @Test
  void findThrowsIfRowWasNotLoaded() {
    assertThatThrownBy(() -> rows.find(Table.BALANCES, 2))
        .isInstanceOf(IllegalStateException.class);
  }
}
