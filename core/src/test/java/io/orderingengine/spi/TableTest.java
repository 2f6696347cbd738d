package io.orderingengine.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spi.Column.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TableTest {
  private static final Instant EARLIER = Instant.parse("2026-03-01T10:00:00Z");
  private static final Instant LATER = EARLIER.plusSeconds(1);
  private static final ProductOptionRow AS_READ =
      ColumnValues.row(Table.PRODUCT_OPTIONS, 7, 1, "red", 10, 5, true, null, EARLIER, EARLIER);

  @Test
  void tablesAreSortedByOrdinal() {
    for (int i = 0; i < Table.ALL.size(); i++) {
      assertThat(Table.ALL.get(i).ordinal()).isEqualTo(i);
    }
  }

  @Test
  void columnsMatchRecordComponents() {
    assertThat(Table.ISSUED_COUPONS.columns())
        .extracting(TableColumn::name)
        .containsExactly(
            "id", "user_id", "coupon_id", "status", "used_at", "expired_at", "created_at");
    assertThat(Table.ISSUED_COUPONS.columns())
        .extracting(TableColumn::kind)
        .containsExactly(
            Kind.FIXED, Kind.KEY, Kind.KEY, Kind.STATE, Kind.STATE, Kind.FIXED, Kind.FIXED);
  }

  @Test
  void couponExpiryColumnIsTreatedAsMutableState() {
    assertThat(Table.ISSUED_COUPONS.columns())
        .filteredOn(column -> column.guard() != column.kind())
        .extracting(column -> column + " " + column.guard())
        .containsExactly("expired_at STATE");
  }

  /** A GraalVM native image allows reflection only on the classes in reflect-config.json. */
  @Test
  void reflectionConfigContainsEveryRowType() throws IOException {
    String listed;
    try (InputStream file =
        Table.class.getResourceAsStream(
            "/META-INF/native-image/io.orderingengine/ordering-engine-core/reflect-config.json")) {
      listed = new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
    assertThat(Table.ALL)
        .allSatisfy(table -> assertThat(listed).contains('"' + table.rowType().getName() + '"'));
  }

  @Test
  void rowIsRebuiltFromColumnValues() {
    Object[] values = Table.PRODUCT_OPTIONS.columns().stream().map(c -> c.get(AS_READ)).toArray();
    assertThat(Table.PRODUCT_OPTIONS.row(values)).isEqualTo(AS_READ);
  }

  @Test
  void keyOfReturnsUniqueKeyOrNullIfRowHasNone() {
    var held = new IssuedCouponRow(5, 1, 2, IssuedCouponStatus.ISSUED, null, LATER, EARLIER);
    assertThat(Table.ISSUED_COUPONS.keyOf(held)).isEqualTo(Table.ISSUED_COUPONS.key(1L, 2L));
    assertThat(Table.PRODUCT_OPTIONS.keyOf(AS_READ)).as("a row without external id").isNull();
    assertThat(Table.EVENTS.keyColumns()).isEmpty();
  }

  private static ProductOptionRow updated(ProductOptionRow current, ProductOptionRow after) {
    return Table.PRODUCT_OPTIONS.updated(current, AS_READ, after);
  }

  @Test
  void updateIsMergedWithConcurrentCounterChange() {
    ProductOptionRow current = AS_READ.plus(-2, LATER);
    assertThat(updated(current, AS_READ.plus(-3, EARLIER))).isEqualTo(AS_READ.plus(-5, LATER));
    assertThat(updated(current, AS_READ.withPrice(11, EARLIER)))
        .isEqualTo(current.withPrice(11, LATER));
  }

  @Test
  void updateFailsIfCounterGoesOutOfRange() {
    assertThat(updated(AS_READ, AS_READ.plus(-6, EARLIER))).as("of a row as it was seen").isNull();
    assertThat(updated(AS_READ.plus(-2, EARLIER), AS_READ.plus(-4, EARLIER))).isNull();
    assertThat(updated(AS_READ.plus(1, EARLIER), AS_READ.plus(Long.MAX_VALUE - 5, EARLIER)))
        .isNull();
  }

  @Test
  void updateFailsIfStateColumnHasChanged() {
    assertThat(updated(AS_READ.withPrice(9, EARLIER), AS_READ.plus(-1, EARLIER))).isNull();
    assertThat(updated(AS_READ.withOnSale(false, EARLIER), AS_READ)).isNull();
  }
}
