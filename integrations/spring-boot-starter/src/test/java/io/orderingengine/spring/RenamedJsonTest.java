package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.Quote;
import io.orderingengine.report.Charges;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that JSON that commit 93363e5a wrote under other names still loads. Never edit the data.
 */
final class RenamedJsonTest {
  private static final String READERS = "io.orderingengine.spring.StoredValuesTest#readers";
  private static final String DETAILS =
      """
      {"order":{"id":9,"userId":6,"issuedCouponId":null,"status":"PAID","totalAmount":2000,
      "discountAmount":0,"paymentAmount":2000,"externalId":null,"expiresAt":null,"version":2,
      "createdAt":"2025-01-01T12:00:00Z","modifiedAt":"2025-01-01T12:00:00Z","items":[{"id":10,
      "optionId":3,"unitPrice":1000,"quantity":2,"discountShare":0,"refunded":1,
      "refundedAmount":1000,"name":"Acme Mug, standard","charge":0,"shipped":0,"toShip":1}],
      "payment":{"id":11,"status":"PARTLY_REFUNDED","amount":2000,"paidAt":"2025-01-01T12:00:00Z",
      "reference":null},"shippedAt":null,"feeAmount":0,"balanceAmount":2000,"otherRefunds":0,
      "toPay":0,"state":"AWAITING_SHIPMENT","refundedAmount":1000,"heldFromBalance":1000,
      "heldFromProviders":0,"holds":[],"termDays":null,"refundableAmount":1000},
      "lines":[{"itemId":10,"optionId":3,"name":"Acme Mug, standard","quantity":2,"unitPrice":1000,
      "taxPercent":null,"refundable":1000}],"metadata":{},"shipments":[],"exchanges":[],"tax":null,
      "creditNotes":[{"id":15,"cancellation":false,"createdAt":"2025-01-01T12:00:00Z","amount":1000,
      "deducted":0,"lines":[{"type":"RETURN","itemId":10,"name":"Acme Mug, standard","quantity":1,
      "amount":1000,"charge":0,"earlierReduction":0,"kept":0,"tax":null}],"tax":null}],
      "refundableFee":0,"successor":null,"reasons":[]}""";
  private static final String QUOTE =
      """
      {"lines":[{"optionId":3,"name":"Acme Mug, standard","unitPrice":1000,"quantity":2,
      "discountShare":0,"charge":0,"paymentAmount":2000}],"totalAmount":2000,"discountAmount":0,
      "couponDiscount":0,"feeAmount":0,"paymentAmount":2000,"fromBalance":2000,"fromProvider":0,
      "problems":[]}""";
  private static final String ACCOUNT =
      """
      {"orderId":9,"sales":2000,"refunds":1000,"storeCredit":0,"chargebacks":0,"recovered":0,
      "net":1000,"deducted":0,"amountDue":0,"writtenOff":0,"outstanding":0}""";
  private static final String TOTALS =
      """
      {"orders":1,"sales":{"balance":2000,"provider":0,"total":2000},"discounts":0,"fees":0,
      "refunds":{"balance":1000,"provider":0,"total":1000},"chargebacks":0,
      "recovered":{"balance":0,"provider":0,"total":0},
      "net":{"balance":1000,"provider":0,"total":1000}}""";
  private static final String CHARGES =
      """
      {"collected":30,"refunded":10,"unallocated":0,"net":20}""";
  private static final String JOURNAL_LINE =
      """
      {"time":"2025-01-01T12:00:00Z","type":"PAYMENT","orderId":9,"userId":6,"paymentId":null,
      "reference":null,"reason":null,"providers":0,"manual":0,"topUps":0,"balances":-2000,
      "netSales":2000,"tax":0,"heldByOrders":0}""";
  private static final String EVENT =
      """
      {"id":7,"type":"%s","subjectId":3,"userId":null,"amount":%s,"version":0,
      "createdAt":"2025-01-01T12:00:00Z","subtype":%s}""";

  @ParameterizedTest
  @MethodSource(READERS)
  void netLoadsAsRevenue(StoredValuesTest.Reader mapper) throws Exception {
    assertThat(mapper.read(ACCOUNT, OrderAccount.class).revenue()).isEqualTo(Money.of(1_000));
    assertThat(mapper.read(TOTALS, Totals.class).revenue().total()).isEqualTo(Money.of(1_000));
    assertThat(mapper.read(CHARGES, Charges.class).remaining()).isEqualTo(Money.of(20));
    assertThat(mapper.read(JOURNAL_LINE, JournalLine.class).revenue()).isEqualTo(Money.of(2_000));
  }

  @ParameterizedTest
  @MethodSource(READERS)
  void lineGetsItsRemainingQuantityFromItsOrder(StoredValuesTest.Reader mapper) throws Exception {
    assertThat(mapper.read(DETAILS, OrderDetails.class).lines())
        .map(OrderLine::quantity, OrderLine::remainingQuantity)
        .containsExactly(tuple(2L, 1L));
  }

  @ParameterizedTest
  @MethodSource(READERS)
  void quoteLoadsWithoutItsTax(StoredValuesTest.Reader mapper) throws Exception {
    assertThat(mapper.read(QUOTE, Quote.class))
        .extracting(Quote::paymentAmount, Quote::tax)
        .containsExactly(Money.of(2_000), null);
  }

  @ParameterizedTest
  @MethodSource(READERS)
  void eventGetsTheTypeAndTheFigureThatAHandlerSees(StoredValuesTest.Reader mapper)
      throws Exception {
    assertThat(
            List.of(
                event(mapper, "STOCK_ADJUSTED", -5, "null"),
                event(mapper, "ORDER_REFUNDED", 300, "null"),
                event(mapper, "ORDER_REFUNDED", 0, "\"COUPON_RETURNED\""),
                event(mapper, "ORDER_CANCELLED", 0, "\"REPLACED\"")))
        .map(
            OrderingEvent::type,
            OrderingEvent::amount,
            OrderingEvent::units,
            OrderingEvent::subtype)
        .containsExactly(
            tuple(EventType.STOCK_ADJUSTED, null, -5L, null),
            tuple(EventType.ORDER_REFUNDED, Money.of(300), null, null),
            tuple(EventType.ORDER_COUPON_RETURNED, null, null, null),
            tuple(EventType.ORDER_CANCELLED, Money.ZERO, null, EventSubtype.REPLACED));
  }

  private static OrderingEvent event(
      StoredValuesTest.Reader mapper, String type, long amount, String subtype) throws Exception {
    return mapper.read(EVENT.formatted(type, amount, subtype), OrderingEvent.class);
  }
}
