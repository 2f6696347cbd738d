package io.orderingengine.contract.support;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.Charges;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.ZoneOffset;
import java.util.List;

/** Short forms of the queries about one order that many tests need. */
public final class TestReads {
  private TestReads() {}

  public static List<CreditNote> creditNotes(OrderingEngine engine, OrderId order) {
    return engine.orders().details(order).orElseThrow().creditNotes();
  }

  /** Returns the sum of a note's lines of one type. */
  public static Money sum(CreditNote note, CreditNoteLine.Type type) {
    return note.lines().stream()
        .filter(line -> line.type() == type)
        .map(CreditNoteLine::amount)
        .reduce(Money.ZERO, Money::plus);
  }

  /** Returns the value of a note's units before any reductions, and its fee. */
  public static Money itemized(CreditNote note) {
    return note.lines().stream()
        .map(CreditNoteLine::earlierReduction)
        .reduce(
            sum(note, CreditNoteLine.Type.RETURN).plus(sum(note, CreditNoteLine.Type.FEE)),
            Money::plus);
  }

  public static Money charges(CreditNote note) {
    return note.lines().stream().map(CreditNoteLine::charge).reduce(Money.ZERO, Money::plus);
  }

  public static Charges charges(OrderingEngine engine, OrderId order) {
    OrderAccount account = engine.orders().account(order).orElseThrow();
    return new Charges(
        account.collectedCharges(), account.refundedCharges(), account.unallocated());
  }

  public static Money waived(OrderingEngine engine, OrderId order) {
    return engine.orders().account(order).orElseThrow().waived();
  }

  /** Returns the orders of a page of the open invoices. */
  public static Page<Order> openInvoices(OrderingEngine engine, PageRequest request) {
    return engine.reports().openInvoices(ZoneOffset.UTC, request).map(OpenInvoice::order);
  }
}
