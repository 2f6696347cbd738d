package io.orderingengine.benchmarks.checkout;

import static io.orderingengine.benchmarks.checkout.SalePath.CHECKOUT;
import static io.orderingengine.benchmarks.checkout.StoreKind.POSTGRESQL;
import static io.orderingengine.benchmarks.checkout.Workload.HOT;
import static io.orderingengine.benchmarks.checkout.Workload.UNIFORM;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One comparison of the {@link Report}: the engine on a path, against one or more baselines.
 *
 * @param name selects the scenario on the command line
 * @param contestants the engine first, then its baselines
 */
record Scenario(
    String name,
    String title,
    StoreKind store,
    Workload workload,
    int callers,
    List<Contestant> contestants) {
  static final List<Scenario> ALL =
      List.of(
          of(
              "hot",
              "PostgreSQL, hot SKU",
              POSTGRESQL,
              HOT,
              128,
              CHECKOUT,
              ArmKind.JDBC,
              ArmKind.JPA),
          of("spread", "PostgreSQL, spread", POSTGRESQL, UNIFORM, 64, CHECKOUT, ArmKind.JDBC),
          of("single", "PostgreSQL, spread", POSTGRESQL, UNIFORM, 1, CHECKOUT, ArmKind.JDBC),
          of(
              "card",
              "PostgreSQL, card order",
              POSTGRESQL,
              HOT,
              64,
              SalePath.CARD_ORDER,
              ArmKind.JDBC,
              ArmKind.OURS),
          of(
              "cancel",
              "PostgreSQL, checkout and cancel",
              POSTGRESQL,
              HOT,
              64,
              SalePath.CANCELLATION,
              ArmKind.JDBC,
              ArmKind.OURS),
          of(
              "joined-hot",
              "PostgreSQL, in your transaction, hot SKU",
              POSTGRESQL,
              HOT,
              64,
              SalePath.JOINED_TRANSACTION,
              ArmKind.JDBC),
          of(
              "joined-spread",
              "PostgreSQL, in your transaction, spread",
              POSTGRESQL,
              UNIFORM,
              64,
              SalePath.JOINED_TRANSACTION,
              ArmKind.JDBC),
          of(
              "coupon",
              "PostgreSQL, first-come coupon",
              POSTGRESQL,
              HOT,
              64,
              SalePath.COUPON_ISSUE,
              ArmKind.JDBC),
          of(
              "sold-out",
              "PostgreSQL, sold-out rejection",
              POSTGRESQL,
              HOT,
              64,
              SalePath.SOLD_OUT,
              ArmKind.JDBC),
          of("mariadb", "MariaDB, hot SKU", StoreKind.MARIADB, HOT, 128, CHECKOUT, ArmKind.JDBC),
          of("h2", "H2 in memory, spread", StoreKind.H2, UNIFORM, 1, CHECKOUT, ArmKind.JDBC),
          of(
              "memory",
              "In-memory store, hot SKU",
              StoreKind.MEMORY,
              HOT,
              8,
              CHECKOUT,
              ArmKind.MAPS));

  /** An implementation on a path. */
  record Contestant(ArmKind arm, SalePath path) {
    String label() {
      return switch (arm) {
        case OURS -> "engine's " + path.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        case MAPS -> "plain maps";
        default -> arm.name();
      };
    }
  }

  /** As a baseline, the engine runs its plain checkout. */
  private static Scenario of(
      String name,
      String title,
      StoreKind store,
      Workload workload,
      int callers,
      SalePath path,
      ArmKind... baselines) {
    Stream<Contestant> others =
        Stream.of(baselines).map(arm -> new Contestant(arm, arm == ArmKind.OURS ? CHECKOUT : path));
    return new Scenario(
        name,
        title,
        store,
        workload,
        callers,
        Stream.concat(Stream.of(new Contestant(ArmKind.OURS, path)), others).toList());
  }

  static Scenario named(String name) {
    return ALL.stream()
        .filter(scenario -> scenario.name.equals(name))
        .findAny()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown scenario "
                        + name
                        + ": choose from "
                        + ALL.stream().map(Scenario::name).toList()));
  }
}
