package io.orderingengine.contract.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One customer's wallet in an engine and in the {@link WalletModel}, and the provider of her cards.
 * Not thread-safe.
 */
public final class Wallet implements AutoCloseable {
  static final long TOP_UP = 1_000;
  static final long SOME = 300;
  static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 1);

  final ContractClock clock = new ContractClock(FIRST_DAY.atStartOfDay(ZoneOffset.UTC).toInstant());
  final WalletModel model = new WalletModel();
  final OrderingEngine engine;
  final UserId user;

  /** The provider's events of each payment, oldest payment first. */
  final Map<String, List<PaymentEvent>> cards = new LinkedHashMap<>();

  final List<Totals> closedDays = new ArrayList<>();
  final List<JournalLine> closedLines = new ArrayList<>();
  private final Map<String, WalletModel.TopUp> owners = new HashMap<>();
  private final List<PaymentEvent> unrecorded = new ArrayList<>();
  private final Deque<Order> purchases = new ArrayDeque<>();
  private final ProductOptionId mug;
  private final IntUnaryOperator choice;
  private boolean holdsWebhooks;
  private boolean refuses;
  private int ids;

  /**
   * Opens a wallet in an empty store.
   *
   * @param view wraps the engine
   * @param choice picks an index below its argument, for example among the top-ups
   */
  public Wallet(OrderingStore store, UnaryOperator<OrderingEngine> view, IntUnaryOperator choice) {
    this.choice = choice;
    engine =
        view.apply(
            OrderingEngine.builder()
                .manualMaintenance()
                .store(store)
                .clock(clock)
                .events(true)
                .refundHandler(this::refund)
                .build());
    user = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    mug =
        engine
            .catalog()
            .add(NewProduct.named("Mug", Money.of(700), 1_000))
            .orElseThrow()
            .onlyOption()
            .id();
  }

  public void perform(WalletAction action) {
    action.effect.accept(this);
  }

  public Instant now() {
    return clock.instant();
  }

  /** Asserts that the engine agrees with the model. */
  public void check() {
    new WalletChecks(this).compare();
  }

  /** Ends all open work as the manual advises, and asserts that the books then close. */
  public void end() {
    new WalletChecks(this).end();
  }

  /** Describes the state without ids and times, so that equal states merge. */
  public String state() {
    return List.of(
            model.topUps.stream()
                .map(
                    each ->
                        List.of(
                            each.state, each.pending, each.lost, each.collected, each.isWrittenOff))
                .toList(),
            cards.values().stream().map(Wallet::describe).toList(),
            describe(unrecorded),
            List.of(model.balance, purchases.size(), holdsWebhooks, closedDays.isEmpty()))
        .toString();
  }

  private static List<String> describe(List<PaymentEvent> events) {
    return events.stream().map(event -> event.type() + " " + event.amount()).toList();
  }

  private String newId() {
    return "id-" + ++ids;
  }

  private <T> Optional<T> pick(Stream<T> candidates) {
    List<T> all = candidates.toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(choice.applyAsInt(all.size())));
  }

  private Optional<List<PaymentEvent>> pickCard(Predicate<List<PaymentEvent>> isPossible) {
    return pick(cards.values().stream().filter(isPossible));
  }

  void place() {
    clock.advance(Duration.ofSeconds(1));
    OrderId id = engine.balances().placeTopUp(user, Money.of(TOP_UP), newId()).orElseThrow().id();
    model.topUps.add(new WalletModel.TopUp(id));
  }

  void pay(boolean isFurtherPayment) {
    pick(model.topUps.stream().filter(each -> owners.containsValue(each) == isFurtherPayment))
        .ifPresent(
            topUp -> {
              String card = "card" + cards.size();
              owners.put(card, topUp);
              cards.put(card, new ArrayList<>());
              report(PaymentEvent.received(card, Money.of(isFurtherPayment ? SOME : TOP_UP)));
            });
  }

  void refundInDashboard() {
    pickCard(card -> WalletModel.held(card) > 0)
        .ifPresent(
            card ->
                report(
                    PaymentEvent.refunded(
                        id(card),
                        event(),
                        Money.of(Math.min(SOME + 100, WalletModel.held(card))))));
  }

  void dispute(long amount) {
    pickCard(card -> WalletModel.disputed(card) < WalletModel.received(card))
        .ifPresent(
            card ->
                report(
                    PaymentEvent.reversed(
                        id(card),
                        event(),
                        Money.of(Math.min(amount, WalletModel.received(card))))));
  }

  void winDisputes() {
    pickCard(card -> WalletModel.disputed(card) > 0)
        .ifPresent(
            card ->
                report(
                    PaymentEvent.reinstated(
                        id(card), event(), Money.of(WalletModel.disputed(card)))));
  }

  void failRefund() {
    List<PaymentEvent> all = cards.values().stream().flatMap(List::stream).toList();
    pick(all.stream()
            .filter(
                event ->
                    event.type() == PaymentEvent.Type.REFUNDED
                        && !WalletModel.hasFailed(event, all)))
        .ifPresent(
            refund ->
                report(
                    PaymentEvent.refundFailed(refund.paymentId(), refund.id(), refund.amount())));
  }

  private static String id(List<PaymentEvent> card) {
    return card.get(0).paymentId();
  }

  private String event() {
    return "event" + ++ids;
  }

  private void report(PaymentEvent event) {
    cards.get(event.paymentId()).add(event);
    if (holdsWebhooks) {
      unrecorded.add(event);
    } else {
      record(event);
    }
  }

  private void record(PaymentEvent event) {
    WalletModel.TopUp topUp = owners.get(event.paymentId());
    engine.payments().record(topUp.id, event).orElseThrow();
    model.record(topUp, event);
  }

  void holdWebhooks() {
    holdsWebhooks = true;
  }

  void recordWebhooks() {
    holdsWebhooks = false;
    while (!unrecorded.isEmpty()) {
      record(unrecorded.remove(choice.applyAsInt(unrecorded.size())));
    }
  }

  void repeatWebhook() {
    pick(cards.values().stream().flatMap(List::stream)).ifPresent(this::record);
  }

  void buy() {
    Outcome<Order> outcome = engine.orders().checkout(Checkout.by(user).item(mug, 1));
    assertThat(outcome.isAccepted()).as("the purchase").isEqualTo(model.balance >= 700);
    if (outcome.isAccepted()) {
      purchases.push(outcome.orElseThrow());
      model.balance -= 700;
      model.spent += 700;
    }
  }

  void cancelPurchase() {
    if (!purchases.isEmpty()) {
      engine.orders().cancel(purchases.pop().id()).orElseThrow();
      model.balance += 700;
      model.spent -= 700;
    }
  }

  void giveVoucher() {
    engine.balances().topUp(user, Money.of(SOME)).orElseThrow();
    model.balance += SOME;
    model.vouchers += SOME;
  }

  void payOutAll() {
    payOut(model.available() + 1);
    if (model.available() > 0) {
      payOut(model.available());
    }
  }

  void payOut(long amount) {
    Outcome<Balance> outcome = engine.balances().payOut(user, Money.of(amount), newId());
    if (amount > model.available()) {
      assertThat(outcome.rejection())
          .contains(new InsufficientBalance(user, Money.of(amount), Money.of(model.available())));
    } else {
      model.payOut(amount);
      assertThat(outcome.orElseThrow().amount()).isEqualTo(Money.of(model.balance));
    }
  }

  void sendPayouts(boolean isRefused) {
    refuses = isRefused;
    pending().forEach(refund -> engine.payments().retryRefund(refund.id()).orElseThrow());
    var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
  }

  private String refund(RefundRequest request) {
    List<PaymentEvent> card = cards.get(request.paymentId());
    if (refuses || WalletModel.held(card) < request.amount().amount()) {
      throw FakeProvider.withoutStackTrace(new RefundRefusedException("refused"));
    }
    PaymentEvent refund = PaymentEvent.refunded(request.paymentId(), event(), request.amount());
    card.add(refund);
    model.record(model.find(request.orderId()), refund);
    return refund.id();
  }

  List<PendingRefund> pending() {
    return model.topUps.stream()
        .flatMap(each -> engine.payments().pendingRefunds(each.id).stream())
        .toList();
  }

  void returnPayout() {
    pick(pending().stream())
        .ifPresent(
            refund -> {
              engine.payments().settleAsStoreCredit(refund.id(), newId()).orElseThrow();
              model.returnPayout(model.find(refund.orderId()), refund.amount().amount());
            });
  }

  void collect() {
    pick(model.topUps.stream().filter(each -> each.debt() > 0 && model.balance > 0))
        .ifPresent(
            topUp -> {
              long amount = Math.min(model.balance, topUp.debt());
              engine.payments().collect(topUp.id, Money.of(amount), newId()).orElseThrow();
              model.collect(topUp, amount);
            });
  }

  void writeOff() {
    pick(model.topUps.stream().filter(each -> each.debt() > 0 && !each.isWrittenOff))
        .ifPresent(
            topUp -> {
              engine.payments().writeOff(topUp.id).orElseThrow();
              topUp.isWrittenOff = true;
            });
  }

  void cancel() {
    pick(model.topUps.stream())
        .ifPresent(
            topUp -> {
              boolean isUnpaid = topUp.state == OrderState.AWAITING_PAYMENT;
              assertThat(engine.orders().cancel(topUp.id).isAccepted()).isEqualTo(isUnpaid);
              topUp.state = isUnpaid ? OrderState.CANCELLED : topUp.state;
            });
  }

  void nextDay() {
    LocalDate today = FIRST_DAY.plusDays(closedDays.size());
    engine.reports().journal(today, today, ZoneOffset.UTC).forEach(closedLines::add);
    closedDays.add(engine.reports().totals(today, today, ZoneOffset.UTC).total());
    clock.advance(Duration.ofDays(1));
    engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
    model.topUps.stream()
        .filter(each -> each.state == OrderState.AWAITING_PAYMENT)
        .forEach(each -> each.state = OrderState.EXPIRED);
  }

  @Override
  public void close() {
    engine.close();
  }
}
