package io.orderingengine.spi;

import java.util.List;

/**
 * A page of a balance's history, with the balance where the page starts.
 *
 * @param start the balance before the page's first entry if the oldest come first, and otherwise
 *     the balance after that entry. Any value if there are no entries
 */
public record StatementRows(List<BalanceHistoryRow> entries, long start) {}
