package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.order.Corrections;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderPreview;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.OrderWithAccount;
import io.orderingengine.spring.console.internal.orderaction.AmountDueActions;
import io.orderingengine.spring.console.internal.orderaction.CorrectPaymentAction;
import io.orderingengine.spring.console.internal.orderaction.ExchangeAction;
import io.orderingengine.spring.console.internal.orderaction.HoldActions;
import io.orderingengine.spring.console.internal.orderaction.ShipmentActions;
import io.orderingengine.spring.console.internal.orderedit.EditActions;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.refund.RefundForm;
import io.orderingengine.spring.console.internal.refund.StoreCreditAction;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the actions that an order's state allows, and highlights the usual next step. */
record OrderActionLinks(OrderForm form, OrderWithAccount books, List<OrderHistoryEntry> history) {
  /** The number of actions that are not folded away. */
  private static final int MAX_SHOWN = 3;

  Html render() {
    Map<String, Message> offered = offered();
    offered.keySet().removeIf(code -> !form.context().mayTake(code));
    List<Html> links = new ArrayList<>();
    Optional<String> main = nextSteps().stream().filter(offered::containsKey).findFirst();
    main.ifPresent(code -> links.add(link("act main", code, offered)));
    offered.keySet().stream()
        .filter(code -> !main.equals(Optional.of(code)))
        .forEach(code -> links.add(link("act", code, offered)));
    return tag(
        "div",
        advice(offered.containsKey("take-back-all")),
        tag("div", Map.of("class", "actions"), links.size() > MAX_SHOWN ? folded(links) : links));
  }

  private List<Object> folded(List<Html> links) {
    return List.of(
        links.subList(0, MAX_SHOWN),
        tag(
            "details",
            tag("summary", Map.of("class", "act"), form.context().translate(Message.MORE_ACTIONS)),
            tag("div", Map.of("class", "actions"), links.subList(MAX_SHOWN, links.size()))));
  }

  private Html link(String style, String code, Map<String, Message> offered) {
    return form.html()
        .styledLink(
            style,
            code,
            Objects.requireNonNull(offered.get(code)),
            LocalizedHtml.onOrder(form.order(), Map.of()));
  }

  /** Returns the codes of the candidates for the main action, the best first. */
  private List<String> nextSteps() {
    Order order = form.order();
    if (order.state() == OrderState.AWAITING_SHIPMENT) {
      return List.of("ship");
    }
    if (order.state() == OrderState.ON_HOLD) {
      return List.of();
    }
    if (order.hasPendingEdit() || books.account().outstanding().isPositive()) {
      return order.status() == OrderStatus.PLACED
          ? List.of("confirm")
          : List.of("collect", "confirm");
    }
    if (OrderStates.hasUnitsToShip(order)) {
      return List.of("cancel", "refund-items");
    }
    return order.state() == OrderState.SHIPPED ? List.of("refund-items", "refund") : List.of();
  }

  /** Returns the possible actions by their codes, in the sequence of their links. */
  private Map<String, Message> offered() {
    Order order = form.order();
    OrderPreview preview = form.preview();
    boolean canCancel = preview.cancel().isOffered();
    boolean canReturn = !canCancel && preview.returnUnpaid().isOffered();
    Map<String, Message> all = new LinkedHashMap<>();
    add(all, OrderStates.canShip(order), "ship", Message.SHIP);
    add(all, OrderStates.isStoppedByReversal(order), "already-left", Message.RECORD_LEFT);
    add(
        all,
        order.toPay().isPositive()
            || order.state() == OrderState.CANCELLED
            || order.state() == OrderState.EXPIRED,
        "confirm",
        Message.RECORD_PAYMENT);
    add(all, new AmountDueActions(form).offersCollection(), "collect", Message.COLLECT);
    add(all, preview.acceptUnpaid().isOffered(), "accept", Message.ACCEPT_UNPAID);
    add(all, order.hasPendingEdit(), EditActions.DROP, Message.DROP_EDIT);
    add(all, OrderStates.canEdit(order), EditActions.EDIT, Message.EDIT_ORDER);
    add(all, new RefundForm(form).isOffered(), "refund-items", Message.REFUND_ITEMS);
    add(all, isOffered(new ExchangeAction(form).preview()), "exchange", Message.EXCHANGE);

    add(all, canCancel, "cancel", Message.CANCEL_ORDER);
    add(all, OrderStates.offersRefund(order), "refund", Message.REFUND_ORDER);
    add(all, OrderStates.canHold(order), HoldActions.HOLD, Message.HOLD);
    // For a held order, this link comes late, so that it is not mistaken for Ship.
    add(
        all,
        ShipmentActions.offersRecordLeft(order, form.context()),
        "already-left",
        Message.RECORD_LEFT);
    // Spent credit is offered too, so that its page can name the way out.
    add(
        all,
        books.account().storeCredit().isPositive(),
        StoreCreditAction.CODE,
        Message.REFUND_CREDIT);
    add(all, new AmountDueActions(form).offersWaiver(), "waive", Message.WAIVE);
    add(
        all,
        books.account().outstanding().isPositive() && preview.writeOff().isOffered(),
        "write-off",
        Message.WRITE_OFF);
    add(all, canReturn, "take-back", Message.RETURN_UNPAID);
    add(
        all,
        !canCancel && !canReturn && preview.returnAllUnpaid().isOffered(),
        "take-back-all",
        Message.RETURN_ALL);
    add(
        all,
        hasTransfer() && !CorrectPaymentAction.read(form).totals().isEmpty(),
        CorrectPaymentAction.CODE,
        Message.CORRECT_PAYMENT);
    // Money can arrive for any order. If none is expected, the link comes last.
    all.putIfAbsent("confirm", Message.RECORD_PAYMENT);
    return all;
  }

  /** Spares the orders without a transfer a query. */
  private boolean hasTransfer() {
    return history.stream()
        .anyMatch(entry -> entry.paymentId() != null && Transfer.isTransfer(entry.paymentId()));
  }

  /** Returns whether the order has lost money, and only through corrections. */
  private boolean hasOnlyCorrections() {
    return history.stream().anyMatch(Corrections::includes)
        && history.stream()
            .filter(entry -> entry.type() == OrderHistoryType.CHARGED_BACK)
            .allMatch(Corrections::includes);
  }

  private static boolean isOffered(Optional<? extends Preview<?>> preview) {
    return preview.filter(Preview::isOffered).isPresent();
  }

  private static void add(Map<String, Message> all, boolean isPossible, String code, Message text) {
    if (isPossible) {
      all.put(code, text);
    }
  }

  private @Nullable Html advice(boolean canReturnAll) {
    if (OrderStates.isStoppedByReversal(form.order())) {
      return Html.note(
          "review",
          form.context()
              .translate(
                  hasOnlyCorrections() ? Message.CORRECTED_ADVICE : Message.REVERSED_ADVICE));
    }
    return canReturnAll ? form.html().hint(Message.RETURN_PARCELS_HINT) : null;
  }
}
