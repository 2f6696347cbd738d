package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.SearchText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads transfers. A payment id stays with its order forever, so that a repeated import cannot pay
 * that order again. Each further use of a bank's reference therefore gets an id with a number.
 */
public final class Transfers {
  public static final OrderSelection SELECTION = OrderSelection.of(OrderParts.LEDGER);
  private static final String PREFIX = Transfer.paymentIdOf("");

  /** The stored payment ids of some references, by their {@linkplain #fold folded} form. */
  public record Spellings(Map<String, List<String>> ids) {
    public static Spellings read(List<String> references, StoreQueries queries) {
      List<String> stored =
          references.isEmpty()
              ? List.of()
              : queries.searchPaymentIds(PREFIX, references.stream().map(Transfers::fold).toList());
      return new Spellings(
          stored.stream().sorted().collect(Collectors.groupingBy(Transfers::fold)));
    }

    /**
     * Returns the reference as it is stored, or as it is given if it is new. Stored data can have
     * several spellings, each of which names its own transfer.
     */
    public String of(String reference) {
      List<String> stored = ids.getOrDefault(fold(reference), List.of());
      return stored.isEmpty() || stored.contains(Transfer.paymentIdOf(reference))
          ? reference
          : stored.get(0);
    }
  }

  private Transfers() {}

  /** Returns the form in which references and the payment ids of transfers are compared. */
  public static String fold(String reference) {
    return SearchText.foldId(Transfer.paymentIdOf(reference).substring(PREFIX.length()));
  }

  /** Returns a reference as it is stored, or as it is given if it is new. */
  public static String spelling(String reference, StoreQueries queries) {
    return Spellings.read(List.of(reference), queries).of(reference);
  }

  /** Returns the payment id of a reference that has had this many earlier uses. */
  public static String paymentId(String reference, int earlierUses) {
    String id = Transfer.paymentIdOf(reference);
    return earlierUses == 0 ? id : id + "/" + (earlierUses + 1);
  }

  /** Returns the uses of a reference, oldest first. Only the last one can have money. */
  public static List<Transfer> uses(String reference, StoreQueries queries) {
    List<Transfer> uses = new ArrayList<>();
    Optional<Transfer> next;
    do {
      next = find(paymentId(reference, uses.size()), queries);
      next.ifPresent(uses::add);
    } while (next.isPresent() && !next.get().amount().isPositive());
    return uses;
  }

  private static Optional<Transfer> find(String paymentId, StoreQueries queries) {
    OutsidePaymentRow row = queries.find(Table.OUTSIDE_PAYMENTS.key(paymentId));
    LoadedOrder order = row == null ? null : OrderLoader.load(row.orderId(), SELECTION, queries);
    return order == null
        ? Optional.empty()
        : of(order).stream().filter(each -> each.paymentId().equals(paymentId)).findAny();
  }

  /** Returns an order's transfers, oldest first. Row ids ascend only within one process. */
  public static List<Transfer> of(LoadedOrder order) {
    StoredLedger stored = StoredLedger.of(order);
    List<OutsidePaymentRow> oldestFirst =
        stored.payments().stream()
            .sorted(Comparator.comparing(OutsidePaymentRow::createdAt))
            .toList();
    var sorted = new StoredLedger(oldestFirst, stored.entries(), stored.paymentIds());
    return of(OrderId.of(order.id()), new LedgerPersistence(order.rows(), sorted, null).ledger());
  }

  public static List<Transfer> of(OrderId orderId, PaymentLedger ledger) {
    return ledger.payments().stream()
        .filter(payment -> payment.isTransfer() && payment.received() > 0)
        .map(
            payment ->
                new Transfer(
                    orderId,
                    payment.id(),
                    Money.of(payment.received()),
                    Money.of(payment.standing())))
        .toList();
  }
}
