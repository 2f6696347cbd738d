package io.orderingengine.contract.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.TooManyMetadataKeys;
import io.orderingengine.order.UserOrders;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserErased;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an order's metadata: it is stored with the order, can be changed, and is erased. */
abstract class MetadataContract extends AbstractInvoiceContract {
  private static final String ADDRESS = "12 Analytical Row\nLondon";

  private Checkout addressed() {
    return cart(ada, mug, 1).metadata("address", ADDRESS);
  }

  private OrderId checkout(Checkout cart) {
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  /** Ends Ada's orders, and empties her balance, so that she can be erased. */
  private void closeAccount() {
    engine.orders().forUser(ada).page(OrderQuery.all(), PAGE).items().stream()
        .filter(Order::canCancel)
        .forEach(open -> engine.orders().cancel(open.id()).orElseThrow());
    engine.balances().withdraw(ada, Money.of(balance(ada))).orElseThrow();
  }

  private List<String> storedTexts() {
    return StoreInvariants.rows(store.queries(), Table.ORDER_METADATA).stream()
        .flatMap(row -> Stream.of(row.metadataKey(), row.metadataValue()))
        .filter(Objects::nonNull)
        .toList();
  }

  private static Checkout withKeys(Checkout cart, int keys) {
    Checkout all = cart;
    for (int i = 0; i < keys; i++) {
      all = all.metadata("k" + i, "v" + i);
    }
    return all;
  }

  @Test
  @Tag("storage")
  void anyTextComesBackUnchangedAndKeysCompareExactly() {
    Map<String, String> texts =
        Map.of(
            "note",
            "line\r\nbreak\ttab ' \" \\ %s ? $1 {x} NULL ",
            "Note",
            "",
            "note ",
            "  ",
            "nöte",
            "서울특별시 \u00A0 e\u0301",
            "😀".repeat(40),
            "😀".repeat(500));
    Checkout cart = cart(ada, mug, 1);
    for (Map.Entry<String, String> text : texts.entrySet()) {
      cart = cart.metadata(text.getKey(), text.getValue());
    }
    order = checkout(cart);
    reopen();
    assertThat(engine.orders().metadata(order)).isEqualTo(texts);

    Map<String, String> reversed = new HashMap<>();
    texts.forEach((key, value) -> reversed.put(key, new StringBuilder(value).reverse().toString()));
    reversed.put("Note", "was empty");
    reversed.put("note", "");
    engine.orders().changeMetadata(order, reversed).orElseThrow();
    reopen();
    assertThat(engine.orders().metadata(order)).isEqualTo(reversed);
  }

  @Test
  void limitsNameTheKeyButNeverTheValue() {
    Checkout cart = cart(ada, mug, 1);
    String longKey = "k".repeat(41);
    assertBadArgument(() -> cart.metadata(longKey, "x"), "metadata key '" + longKey + "'", "40");
    assertBadArgument(() -> cart.metadata(" ", "x"), "metadata key", "blank");
    assertBadArgument(() -> withKeys(cart, 51), "metadata key 'k50'", "50");
    for (String value : List.of("secret".repeat(84), "secret\0", "secret\uD83D")) {
      assertThatThrownBy(() -> cart.metadata("gift", value))
          .hasMessageContaining("'gift'")
          .hasMessageNotContaining("secret");
      assertThatThrownBy(() -> engine.orders().changeMetadata(order, Map.of("gift", value)))
          .hasMessageContaining("'gift'")
          .hasMessageNotContaining("secret");
    }
    assertThat(engine.orders().metadata(checkout(withKeys(cart, 50).metadata("k0", "again"))))
        .hasSize(50)
        .containsEntry("k0", "again");
  }

  @Test
  void rejectedCheckoutStoresNoMetadata() {
    assertRejected(
        () -> engine.orders().checkout(addressed().item(mug, 10)),
        new InsufficientBalance(ada, Money.of(5_500), Money.of(5_000)));
  }

  @Test
  void metadataIsPartOfTheFingerprintInAnySequence() {
    Checkout cart = cart(ada, mug, 1);
    Order first =
        engine.orders().place(cart.metadata("a", "1").metadata("b", "2"), "k").orElseThrow();
    assertThat(engine.orders().place(cart.metadata("b", "2").metadata("a", "1"), "k").orElseThrow())
        .isEqualTo(first);
    for (Checkout other :
        List.of(cart, cart.metadata("a", "1"), cart.metadata("a", "2").metadata("b", "1"))) {
      assertRejected(() -> engine.orders().place(other, "k"), new KeyReused("k"));
    }
  }

  @Test
  @Tag("storage")
  void pageOfOrdersIsReadTogetherAndOnlyByItsUser() {
    OrderId own = checkout(addressed());
    OrderId foreign = checkout(cart(user(500), mug, 1).metadata("address", "elsewhere"));
    List<OrderId> ids = List.of(foreign, order, own, OrderId.of(999_999));

    assertThat(engine.orders().metadata(ids))
        .containsExactly(
            Map.entry(foreign, Map.of("address", "elsewhere")),
            Map.entry(order, Map.of()),
            Map.entry(own, Map.of("address", ADDRESS)),
            Map.entry(ids.get(3), Map.of()));
    UserOrders mine = engine.orders().forUser(ada);
    assertThat(mine.metadata(ids).values())
        .containsExactly(Map.of(), Map.of(), Map.of("address", ADDRESS), Map.of());
    assertThat(mine.metadata(foreign)).isEmpty();
    assertRejected(
        () -> mine.changeMetadata(foreign, Map.of("a", "b")), new OrderNotFound(foreign));
  }

  @Test
  @Tag("storage")
  void changeKeepsOtherKeysAndListsOnlyKeysInTheHistory() {
    order = checkout(addressed().metadata("phone", "555").metadata("gift", "yes"));
    Map<String, @Nullable String> changes =
        new HashMap<>(Map.of("address", "13 Other Row", "floor", "2", "phone", "555"));
    changes.put("gift", null);

    Order changed =
        engine
            .orders()
            .ifVersion(1)
            .withReason("typo")
            .changeMetadata(order, changes)
            .orElseThrow();

    assertThat(changed.version()).isEqualTo(2);
    assertThat(engine.orders().metadata(order))
        .containsExactly(
            Map.entry("address", "13 Other Row"),
            Map.entry("floor", "2"),
            Map.entry("phone", "555"));
    assertThat(storedTexts()).hasSize(6);
    assertThat(engine.orders().history(order))
        .last()
        .extracting(
            OrderHistoryEntry::type, OrderHistoryEntry::reference, OrderHistoryEntry::reason)
        .containsExactly(OrderHistoryType.METADATA_CHANGED, "address, floor, gift", "typo");
    assertThat(events()).containsExactly(EventType.ORDER_PAID, EventType.ORDER_METADATA_CHANGED);
    assertRejected(
        () -> engine.orders().ifVersion(1).changeMetadata(order, Map.of("a", "b")),
        new OrderChanged(order, 1, 2));
    assertThat(engine.orders().changeMetadata(order, changes).orElseThrow()).isEqualTo(changed);
  }

  @Test
  @Tag("storage")
  void fullOrderTakesAKeyOnlyInPlaceOfAnother() {
    order = checkout(withKeys(cart(ada, mug, 1), 50));
    assertRejected(
        () -> engine.orders().changeMetadata(order, Map.of("new", "1", "k1", "2")),
        new TooManyMetadataKeys(order, "new"));

    Map<String, @Nullable String> all = new HashMap<>();
    for (int i = 0; i < 50; i++) {
      all.put("k" + i, null);
      all.put("a much longer key with the number " + i, "x");
    }
    engine.orders().changeMetadata(order, all).orElseThrow();
    assertThat(engine.orders().metadata(order)).hasSize(50).doesNotContainKey("k0");
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDER_METADATA)).hasSize(50);
  }

  @Test
  void cancelledOrderKeepsItsCancellationTime() {
    Order cancelled = cancel();
    clock.advance(Duration.ofDays(1));
    assertThat(engine.orders().changeMetadata(order, Map.of("a", "b")).orElseThrow().modifiedAt())
        .isEqualTo(cancelled.modifiedAt());
    assertThat(history()).endsWith(OrderHistoryType.CANCELLED, OrderHistoryType.METADATA_CHANGED);
  }

  @Test
  void dryRunChangesNoMetadata() {
    assertThat(
            engine
                .orders()
                .dryRun()
                .changeMetadata(order, Map.of("a", "b"))
                .orElseThrow()
                .version())
        .isEqualTo(2);
    assertThat(storedTexts()).isEmpty();
  }

  @Test
  @Tag("storage")
  void concurrentChangesOfOneKeyLeaveOneRow() {
    ConcurrentCallers.run(
        6,
        i ->
            engine
                .orders()
                .changeMetadata(order, Map.of("same", "v" + i, "own" + i, "x"))
                .orElseThrow());
    reopen();
    assertThat(storedTexts()).hasSize(14).containsOnlyOnce("same");
    assertThat(current().version()).isEqualTo(7);
  }

  @Test
  void valuesAppearInNoText() {
    Outcome<Order> outcome = engine.orders().checkout(addressed(), "key");
    order = outcome.orElseThrow().id();
    engine.orders().changeMetadata(order, Map.of("second", "Analytical")).orElseThrow();
    assertThat(
            List.of(
                    addressed(),
                    outcome,
                    engine.orders().quote(addressed()),
                    engine.orders().history(order),
                    rows())
                .toString())
        .doesNotContain("Analytical");
  }

  @Test
  @Tag("storage")
  void erasureClearsOnlyTheUsersMetadata() {
    order = checkout(addressed());
    OrderId foreign = checkout(cart(user(500), mug, 1).metadata("address", "elsewhere"));
    closeAccount();

    engine.users().erase(ada).orElseThrow();

    assertThat(storedTexts()).containsExactly("address", "elsewhere");
    assertThat(engine.orders().metadata(order)).isEmpty();
    assertThat(engine.orders().metadata(foreign)).hasSize(1);
  }

  @Test
  void erasedUserGetsNoMetadataUntilRenamed() {
    closeAccount();
    engine.users().erase(ada).orElseThrow();
    engine.balances().topUp(ada, Money.of(1_000)).orElseThrow();
    assertRejected(() -> engine.orders().checkout(addressed()), new UserErased(ada));
    assertRejected(() -> engine.orders().place(addressed()), new UserErased(ada));
    assertRejected(
        () -> engine.orders().changeMetadata(order, Map.of("a", "b")), new UserErased(ada));
    checkout(cart(ada, mug, 1));

    engine.users().change(ada, "Ada", null).orElseThrow();
    assertThat(engine.orders().metadata(checkout(addressed()))).hasSize(1);
  }

  @Test
  @Tag("storage")
  void erasureBetweenDecisionAndCommitRejectsTheMetadata() {
    closeAccount();
    var overtaken = new InterleavingStore(fixture.open());
    try (OrderingEngine slow = engine(overtaken, clock)) {
      List<Supplier<Outcome<Order>>> calls =
          List.of(
              () ->
                  slow.orders()
                      .checkout(
                          Checkout.by(ada).itemAtPrice(mug, 1, Money.ZERO).metadata("a", "b")),
              () -> slow.orders().place(addressed()),
              () -> slow.orders().changeMetadata(order, Map.of("a", "b")));
      for (Supplier<Outcome<Order>> call : calls) {
        engine.users().change(ada, "Ada", null).orElseThrow();
        overtaken.beforeNextCommit(() -> engine.users().erase(ada).orElseThrow());
        assertThat(call.get().rejection()).contains(new UserErased(ada));
      }
    }
    assertThat(storedTexts()).isEmpty();
  }

  @Test
  @Tag("storage")
  void metadataJustBeforeTheErasuresCommitIsCleared() {
    closeAccount();
    try (OrderingEngine slow =
        overtakenBy(() -> engine.orders().changeMetadata(order, Map.of("a", "b")).orElseThrow())) {
      slow.users().erase(ada).orElseThrow();
    }
    assertThat(history()).contains(OrderHistoryType.METADATA_CHANGED);
    assertThat(storedTexts()).isEmpty();
  }
}
