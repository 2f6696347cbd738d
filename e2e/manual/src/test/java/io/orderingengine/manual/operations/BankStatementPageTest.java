package io.orderingengine.manual.operations;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.EXPIRED;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static java.time.ZoneOffset.UTC;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.Transfer;
import io.orderingengine.report.JournalLine;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.InvalidItem;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import io.orderingengine.value.SearchText;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the bank statement snippets of docs/integrations/providers.md. Each order costs 1,000. */
@ExtendWith(OrderingEngineExtension.class)
final class BankStatementPageTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final Payments payments;
  private final Checkout cart;
  private final OrderId order;
  private final OrderId other;

  /** The ids of the lines that the import has left to staff. */
  private final List<String> forStaff = new ArrayList<>();

  BankStatementPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    payments = engine.payments();
    cart = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 1_000, 5).id(), 1);
    order = orders.place(cart).orElseThrow().id();
    other = orders.place(cart).orElseThrow().id();
  }

  /**
   * A line of a bank statement.
   *
   * @param reference what the payer has typed
   * @param original for a reversal, the id of the reversed line
   */
  private record BankLine(String id, Money amount, String reference, String original) {}

  // tag::checkedReference[]
  static String referenceOf(OrderId order) {
    int rest = new BigInteger(order + "271500").mod(BigInteger.valueOf(97)).intValue(); // "RF00"
    return String.format(Locale.ROOT, "RF%02d%s", 98 - rest, order);
  }

  static OrderId orderOf(String typed) {
    String text = typed.replace(" ", "").toUpperCase(Locale.ROOT);
    if (!text.matches("RF\\d{3,}") || !text.equals(referenceOf(OrderId.of(text.substring(4))))) {
      throw new IllegalArgumentException("The line has no valid reference.");
    }
    return OrderId.of(text.substring(4));
  }

  // end::checkedReference[]

  // tag::bank[]
  void importStatement(List<BankLine> statement) {
    Map<String, Long> uses =
        statement.stream().collect(groupingBy(line -> SearchText.foldId(line.id()), counting()));
    List<BankLine> lines = new ArrayList<>();
    for (BankLine line : statement) {
      if (Transfer.isTransactionId(line.id()) && uses.get(SearchText.foldId(line.id())) == 1) {
        lines.add(line);
      } else {
        askStaff(line, "The line has no id of its own."); // such as NONREF
      }
    }
    engine.inBulk(
        lines.stream().filter(line -> line.amount().isPositive()).toList(),
        (bulk, line) -> bulk.recordTransfer(orderOf(line.reference()), line.id(), line.amount()),
        (line, outcome) ->
            outcome
                .rejection()
                .filter(problem -> !isRecorded(line, problem))
                .ifPresent(problem -> askStaff(line, problem.message())));
    for (BankLine line : lines) {
      try {
        if (!line.amount().isPositive()) {
          reverse(line);
        }
      } catch (RejectedException | IllegalArgumentException problem) {
        askStaff(line, problem.getMessage()); // and continue with the next line
      }
    }
  }

  boolean isRecorded(BankLine line, Rejection problem) {
    Optional<Money> recorded = payments.findTransfer(line.id()).map(Transfer::recorded);
    boolean namesNoOrder = problem instanceof InvalidItem || problem instanceof OrderNotFound;
    return (namesNoOrder && recorded.equals(Optional.of(line.amount()))) // by staff
        || orders.findByPaymentReference(line.id()).isPresent(); // as a provider's payment
  }

  void reverse(BankLine line) {
    Optional<Transfer> transfer = payments.findTransfer(line.original());
    String id = transfer.map(Transfer::paymentId).orElse(line.original());
    Order paid =
        orders
            .findByPaymentReference(id)
            .orElseThrow(() -> new IllegalArgumentException("The line reverses no payment."));
    if (payments.history(paid.id()).stream()
        .anyMatch(old -> old.event().id().equalsIgnoreCase(line.id()))) {
      return; // imported before
    }
    Money amount = Money.ZERO.minus(line.amount());
    if (transfer.isPresent() && transfer.get().amount().compareTo(amount) < 0) {
      throw new IllegalArgumentException("The reversed transfer was corrected or split.");
    }
    payments.record(paid.id(), PaymentEvent.reversed(id, line.id(), amount)).orElseThrow();
  }

  // end::bank[]

  // tag::splitTransfer[]
  void split(BankLine line, OrderId first, Money share, OrderId second) {
    Transfer whole = payments.findTransfer(line.id()).orElseThrow();
    payments.correctPayment(first, whole.paymentId(), share).orElseThrow();
    payments.recordTransfer(second, line.id() + "#rest", line.amount().minus(share)).orElseThrow();
  }

  // end::splitTransfer[]

  // tag::lateTransfer[]
  Order orderAgain(BankLine line, OrderId expired, Checkout cart) {
    Order again = orders.place(cart, "again-" + expired).orElseThrow(); // may be sold out
    payments.correctPayment(expired, Transfer.paymentIdOf(line.id()), Money.ZERO).orElseThrow();
    return payments.recordTransfer(again.id(), line.id(), line.amount()).orElseThrow();
  }

  // end::lateTransfer[]

  private void askStaff(BankLine line, String problem) {
    assertThat(problem).isNotBlank();
    forStaff.add(line.id());
  }

  @AfterEach
  void booksAreRight() {
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void partialTransfersAndReversalsAreRecordedOnce() {
    importTwice(line("1", 600, order));
    assertThat(find(order).toPay()).isEqualTo(Money.of(400));
    importTwice(line("2", 400, order));
    assertThat(find(order).state()).isEqualTo(AWAITING_SHIPMENT);
    importTwice(line("2", 400, order), reversal("3", 400, "2"));
    assertThat(find(order).toPay()).isEqualTo(Money.of(400));
    importTwice(line("4", 500, order));

    assertThat(refunds()).containsExactly(100L);
    assertThat(forStaff).isEmpty();
  }

  @Test
  void importedMoneyCountsAsTransfer() {
    importTwice(line("1", 1_000, order));

    assertThat(journal(JournalLine::manual)).isEqualTo(1_000);
    assertThat(journal(JournalLine::providers)).isZero();
  }

  @Test
  void secondImportUndoesNeitherCorrectionNorMove() {
    BankLine line = line("1", 1_000, order);
    importTwice(line);
    payments.correctPayment(order, Transfer.paymentIdOf("1"), Money.ZERO).orElseThrow();
    importTwice(line);
    assertThat(find(order).toPay()).isEqualTo(Money.of(1_000));

    payments.recordTransfer(other, "1", line.amount()).orElseThrow();
    importTwice(line);

    assertThat(find(order).state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(find(other).state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(journal(JournalLine::manual)).isEqualTo(1_000);

    importTwice(line, reversal("2", 1_000, "1"));

    assertThat(find(other).state()).isEqualTo(PAYMENT_REVERSED);
    assertThat(journal(JournalLine::manual)).isZero();
    assertThat(forStaff).isEmpty();
  }

  @Test
  void lineThatWasRecordedAsProviderPaymentIsSkippedAndCanBeReversed() {
    payments.record(order, PaymentEvent.received("1", Money.of(1_000))).orElseThrow();

    importTwice(line("1", 1_000, order));
    assertThat(payments.transfers(order)).isEmpty();

    importTwice(reversal("2", 1_000, "1"));
    assertThat(find(order).toPay()).isEqualTo(Money.of(1_000));
    assertThat(forStaff).isEmpty();
  }

  @Test
  void amountThatStaffHaveMistypedIsReportedUntilItIsCorrected() {
    payments.recordTransfer(order, "1", Money.of(100)).orElseThrow();
    importStatement(List.of(line("1", 1_000, order)));
    assertThat(forStaff).containsExactly("1");

    payments.correctPayment(order, Transfer.paymentIdOf("1"), Money.ZERO).orElseThrow();
    importTwice(line("1", 1_000, order));

    assertThat(find(order).state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(refunds()).isEmpty();
    assertThat(forStaff).containsExactly("1");
  }

  @Test
  void referenceMatchesTheExampleOfIso11649() {
    assertThat(referenceOf(OrderId.of(539_007_547_034L))).isEqualTo("RF18539007547034");
    assertThat(orderOf("rf18 5390 0754 7034")).isEqualTo(OrderId.of(539_007_547_034L));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 7, 36, 1_042, 539_007_547_034L, Long.MAX_VALUE})
  void everyWrongDigitAndEverySwapIsDetected(long id) {
    String right = referenceOf(OrderId.of(id));
    List<String> typos = new ArrayList<>();
    for (int at = 2; at < right.length(); at++) {
      for (char digit = '0'; digit <= '9'; digit++) {
        typos.add(right.substring(0, at) + digit + right.substring(at + 1));
      }
      typos.add(
          right.substring(0, at - 1)
              + right.charAt(at)
              + right.charAt(at - 1)
              + right.substring(at + 1));
    }
    typos.removeIf(right::equals);

    assertThat(orderOf(right)).isEqualTo(OrderId.of(id));
    assertThat(typos)
        .isNotEmpty()
        .allSatisfy(typo -> assertThatIllegalArgumentException().isThrownBy(() -> orderOf(typo)));
  }

  @Test
  void typoPaysNoOtherOrderAndStaffRecordTheLine() {
    String typo = referenceOf(order).substring(0, 4) + other;
    var line = new BankLine("1", Money.of(1_000), typo, "");

    importStatement(List.of(line));
    assertThat(find(other).state()).isEqualTo(AWAITING_PAYMENT);
    payments.recordTransfer(order, line.id(), line.amount()).orElseThrow();
    importTwice(line);

    assertThat(forStaff).as("asked only once").containsExactly("1");
    assertThat(journal(JournalLine::manual)).isEqualTo(1_000);
  }

  @Test
  void badLinesDoNotStopTheOthers() {
    Money amount = Money.of(1_000);
    importStatement(
        List.of(
            new BankLine("text", amount, "thank you", ""),
            new BankLine("empty", amount, "", ""),
            new BankLine("long", amount, "RF" + "9".repeat(40), ""),
            line("unknown order", 1_000, OrderId.of(999_999)),
            line("zero", 0, order),
            line("", 1_000, order),
            reversal("unknown original", 1_000, "0"),
            reversal("outgoing", 1_000, ""),
            line("good", 1_000, order)));

    assertThat(forStaff)
        .containsExactly(
            "", "text", "empty", "long", "unknown order", "zero", "unknown original", "outgoing");
    assertThat(find(order).state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(refunds()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"NONREF, NONREF", "B-1, B-1", "B-1, b-1"})
  void linesThatShareAnIdReachStaff(String first, String second) {
    importStatement(List.of(line(first, 1_000, order), line(second, 1_000, other)));
    assertThat(forStaff).containsExactly(first, second);
  }

  @Test
  void returnCountsOnceInAnyCase() {
    importStatement(List.of(line("1", 1_000, order), reversal("ret-1", 400, "1")));
    importStatement(List.of(reversal("RET-1", 400, "1")));
    assertThat(find(order).toPay()).isEqualTo(Money.of(400));
  }

  @Test
  void idOfAnEarlierStatementReachesStaffIfTheLineNamesAnotherOrder() {
    importStatement(List.of(line("B-1", 1_000, order)));
    importStatement(List.of(line("B-1", 1_000, other), line("NONREF", 1_000, other)));
    assertThat(forStaff).containsExactlyInAnyOrder("B-1", "NONREF");
  }

  @Test
  void oneTransferPaysTwoOrders() {
    BankLine line = line("1", 2_000, order);
    importTwice(line);
    assertThat(refunds()).containsExactly(1_000L);

    split(line, order, Money.of(1_000), other);
    split(line, order, Money.of(1_000), other);
    importTwice(line);

    assertThat(find(order).state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(find(other).state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(refunds()).isEmpty();
    assertThat(journal(JournalLine::manual)).isEqualTo(2_000);
    assertThat(forStaff).isEmpty();
  }

  @Test
  void shareOfSplitTransferCanMoveWithoutTouchingTheRest() {
    BankLine line = line("1", 2_000, order);
    importTwice(line);
    split(line, order, Money.of(1_000), other);
    OrderId third = orders.place(cart).orElseThrow().id();

    payments.correctPayment(order, Transfer.paymentIdOf("1"), Money.ZERO).orElseThrow();
    payments.recordTransfer(third, "1", Money.of(1_000)).orElseThrow();
    importTwice(line);

    assertThat(Stream.of(order, other, third).map(id -> find(id).state()))
        .containsExactly(AWAITING_PAYMENT, AWAITING_SHIPMENT, AWAITING_SHIPMENT);
    assertThat(journal(JournalLine::manual)).isEqualTo(2_000);
    assertThat(forStaff).isEmpty();
  }

  @Test
  void returnOfSplitTransferIsLeftToStaff() {
    BankLine line = line("1", 2_000, order);
    importTwice(line);
    split(line, order, Money.of(1_000), other);
    importStatement(List.of(reversal("2", 2_000, "1")));
    assertThat(forStaff).containsExactly("2");

    for (OrderId id : List.of(order, other)) {
      Transfer part = payments.transfers(id).get(0);
      payments
          .record(id, PaymentEvent.reversed(part.paymentId(), "2", part.amount()))
          .orElseThrow();
    }
    importTwice(line, reversal("2", 2_000, "1"));

    assertThat(Stream.of(order, other).map(id -> find(id).toPay())).containsOnly(Money.of(1_000));
    assertThat(journal(JournalLine::manual)).isZero();
    assertThat(forStaff).containsExactly("2");
  }

  @Test
  void transferForExpiredOrderPaysNewOrder() {
    shop.clock().advance(Duration.ofDays(1));
    shop.runMaintenance();
    BankLine line = line("1", 1_000, order);
    importTwice(line);
    shop.runMaintenance();
    assertThat(payments.pendingRefunds(order))
        .singleElement()
        .matches(PendingRefund::awaitsTransfer);

    OrderId again = orderAgain(line, order, cart).id();
    assertThat(orderAgain(line, order, cart).id()).as("a retry").isEqualTo(again);
    importTwice(line);

    assertThat(find(order).state()).isEqualTo(EXPIRED);
    assertThat(find(again).state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(refunds()).isEmpty();
    assertThat(journal(JournalLine::manual)).isEqualTo(1_000);
    assertThat(forStaff).isEmpty();
  }

  private static BankLine line(String id, long amount, OrderId order) {
    return new BankLine(id, Money.of(amount), referenceOf(order), "");
  }

  private static BankLine reversal(String id, long amount, String original) {
    return new BankLine(id, Money.of(-amount), "", original);
  }

  private void importTwice(BankLine... lines) {
    importStatement(List.of(lines));
    importStatement(List.of(lines));
  }

  private Order find(OrderId id) {
    return orders.find(id).orElseThrow();
  }

  private List<Long> refunds() {
    return payments
        .pendingRefunds(PageRequest.oldestFirst(10))
        .map(r -> r.amount().amount())
        .items();
  }

  private long journal(Function<JournalLine, Money> column) {
    LocalDate first = LocalDate.ofInstant(TestShop.START, UTC);
    try (Stream<JournalLine> lines = engine.reports().journal(first, first.plusDays(2), UTC)) {
      return lines.map(column).mapToLong(Money::amount).sum();
    }
  }
}
