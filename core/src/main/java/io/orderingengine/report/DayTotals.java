package io.orderingengine.report;

import java.time.LocalDate;

/**
 * The totals of one day. Immutable.
 *
 * @param date the day, in the requested time zone
 * @param totals its totals
 */
public record DayTotals(LocalDate date, Totals totals) {}
