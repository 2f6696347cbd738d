package io.orderingengine.spring.console;

import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.value.Money;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the console.
 *
 * @param console Whether to serve the operator console at /ordering-engine.
 * @param consoleRole The role needed to view the console.
 * @param consoleOperatorRole The role needed to make changes in the console. Defaults to the
 *     console role.
 * @param consoleCurrency The currency of the shop's amounts, such as USD. If not set, amounts are
 *     shown in the smallest unit.
 * @param consoleAuditHour The hour of the day in which the console starts an audit, 0 to 23 in the
 *     console's time zone, or off.
 * @param consoleTimeZone The time zone in which the shop's days begin, such as Asia/Seoul. Defaults
 *     to the JVM's time zone.
 * @param consoleCreditLimit The most credit that an operator may add or take back in one action, in
 *     the currency's smallest unit. Zero turns both actions off, and refunds as store credit too.
 * @param consoleHiddenActions The codes of the actions that the console neither offers nor accepts,
 *     such as exchange.
 * @param consoleWaiveLimit The most that operators may waive of one order, in the currency's
 *     smallest unit. Zero turns the action off. If not set, there is no limit.
 * @param consoleAddressKeys The metadata keys that packing slips and the order export show as the
 *     address, in the sequence of its lines.
 */
@ConfigurationProperties("ordering-engine")
record ConsoleProperties(
    @DefaultValue("false") boolean console,
    @DefaultValue("ADMIN") String consoleRole,
    @Nullable String consoleOperatorRole,
    @Nullable Currency consoleCurrency,
    @DefaultValue("4") String consoleAuditHour,
    @Nullable ZoneId consoleTimeZone,
    @DefaultValue("0") long consoleCreditLimit,
    @DefaultValue Set<String> consoleHiddenActions,
    @Nullable Long consoleWaiveLimit,
    @DefaultValue("address") List<String> consoleAddressKeys) {
  private static final int LAST_HOUR = 23;

  /**
   * The values that disable the nightly audit. Includes "false", because YAML parses {@code off} as
   * a boolean.
   */
  private static final Set<String> OFF = Set.of("off", "false");

  ConsoleProperties {
    if (consoleCreditLimit < 0) {
      throw new IllegalArgumentException(
          "ordering-engine.console-credit-limit must be 0 or more, but was " + consoleCreditLimit);
    }
    if (consoleWaiveLimit != null && consoleWaiveLimit < 0) {
      throw new IllegalArgumentException(
          "ordering-engine.console-waive-limit must be 0 or more, but was " + consoleWaiveLimit);
    }
    if (!OFF.contains(consoleAuditHour) && !isHour(consoleAuditHour)) {
      throw new IllegalArgumentException(
          "ordering-engine.console-audit-hour must be 0 to 23, or off, but was "
              + consoleAuditHour);
    }
  }

  /** Returns the role needed to make changes. */
  String operatorRole() {
    return consoleOperatorRole == null ? consoleRole : consoleOperatorRole;
  }

  ActionRules rules() {
    return new ActionRules(
        Money.of(consoleCreditLimit),
        consoleWaiveLimit == null ? null : Money.of(consoleWaiveLimit),
        consoleHiddenActions,
        consoleAddressKeys);
  }

  ZoneId zone() {
    return consoleTimeZone == null ? ZoneId.systemDefault() : consoleTimeZone;
  }

  private static boolean isHour(String text) {
    return text.matches("[0-9]{1,2}") && Integer.parseInt(text) <= LAST_HOUR;
  }

  /** Returns the hour of the nightly audit, or null if the audit is disabled. */
  @Nullable Integer auditHour() {
    return OFF.contains(consoleAuditHour) ? null : Integer.valueOf(consoleAuditHour);
  }
}
