package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/operations/bulk.md. */
@ExtendWith(OrderingEngineExtension.class)
final class BulkPageTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final List<String> problems = new ArrayList<>();

  BulkPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
  }

  private record Row(String sku, String name, String price, long stock) {}

  private record Subscriber(String id, String name) {}

  private void report(Object item, Rejection reason) {
    problems.add((item instanceof Row row ? row.sku() : item) + " " + reason.code());
  }

  // tag::loadCatalog[]
  void loadCatalog(List<Row> rows) {
    engine.inBulk(
        rows,
        (bulk, row) -> {
          var option = NewProductOption.only(Money.of(row.price()), row.stock());
          var product = NewProduct.named(row.name()).option(option.externalId(row.sku()));
          return bulk.addProduct(product, "product-" + row.sku());
        },
        (row, outcome) -> outcome.rejection().ifPresent(reason -> report(row, reason)));
  }

  // end::loadCatalog[]

  private void reprice(List<Row> rows) {
    // tag::priceList[]
    engine.inBulk(
        rows,
        (bulk, row) -> bulk.changePriceBySku(row.sku(), Money.of(row.price())),
        (row, outcome) -> outcome.rejection().ifPresent(reason -> report(row, reason)));
    // end::priceList[]
  }

  private ProductOption option(String sku) {
    return engine.catalog().findOptionByExternalId(sku).orElseThrow();
  }

  @Test
  void correctedFileFinishesTheCatalog() {
    var mug = new Row("MUG", "Mug", "1900", 5);
    loadCatalog(List.of(new Row("CUP", "Cup", "12,00", 5), mug));
    loadCatalog(List.of(new Row("CUP", "Cup", "1200", 5), mug));
    assertThat(problems).containsExactly("CUP INVALID_ITEM");

    List<Row> cheaper = List.of(new Row("MUG", "Mug", "1500", 5), new Row("POT", "Pot", "x", 1));
    loadCatalog(cheaper.subList(0, 1));
    reprice(cheaper);

    assertThat(problems).endsWith("MUG KEY_REUSED", "POT INVALID_ITEM").hasSize(3);
    assertThat(List.of(option("MUG").price(), option("CUP").price()))
        .containsExactly(Money.of(1_500), Money.of(1_200));
  }

  @Test
  void feedSetsEachKnownSku() {
    loadCatalog(List.of(new Row("MUG", "Mug", "1900", 5), new Row("LP", "LP", "2800", 0)));
    shop.clock().advance(Duration.ofHours(1));
    Instant writtenAt = shop.clock().instant();

    // tag::stockFeed[]
    List<StockLine> lines =
        List.of(
            StockLine.of("MUG", 12), // 12 on the shelf
            StockLine.of("LP", 4, 6), // 4 on the shelf, and 6 on order
            StockLine.of("UNKNOWN", 1));
    Map<String, Outcome<StockLevel>> outcomes = engine.catalog().setStockLevels(lines, writtenAt);
    outcomes.forEach((sku, each) -> each.rejection().ifPresent(reason -> report(sku, reason)));
    // end::stockFeed[]

    assertThat(List.of(option("MUG").stock(), option("LP").stock())).containsExactly(12L, 10L);
    assertThat(problems).containsExactly("UNKNOWN SKU_NOT_FOUND");
  }

  @Test
  void secondMailingIssuesNothingTwice() {
    CouponId spring = engine.coupons().create(NewCoupon.of(Money.of(500), 9)).orElseThrow().id();
    List<Subscriber> subscribers =
        List.of(new Subscriber("17", "Ada"), new Subscriber("16", ""), new Subscriber("18", "Bob"));
    engine.users().register(NewUser.named("Robert").externalId("18"), "18").orElseThrow();

    for (int run = 0; run < 2; run++) {
      // tag::mailing[]
      List<UserId> users = new ArrayList<>();
      engine.inBulk(
          subscribers,
          (bulk, each) ->
              bulk.registerUser(
                  NewUser.named(each.name()).externalId(each.id()), "spring-" + each.id()),
          (each, outcome) -> {
            if (outcome.isAccepted()) {
              users.add(outcome.orElseThrow().id());
            } else {
              report(each, outcome.rejection().orElseThrow());
            }
          });
      engine.inBulk(
          users,
          (bulk, user) -> bulk.issueCoupon(spring, user, "spring-mailing"),
          (user, outcome) -> outcome.rejection().ifPresent(reason -> report(user, reason)));
      // end::mailing[]
    }

    assertThat(problems).hasSize(2).allMatch(problem -> problem.endsWith("INVALID_ITEM"));
    assertThat(engine.coupons().find(spring).orElseThrow().remaining()).isEqualTo(7);
  }

  private record Parcel(OrderId orderId, String trackingNumber) {}

  // tag::carrierFile[]
  void recordParcels(List<Parcel> parcels) {
    engine.inBulk(
        parcels,
        (bulk, parcel) -> {
          var shipment = NewShipment.ofRest().reference(parcel.trackingNumber()).alreadyLeft();
          String key = parcel.orderId() + "-" + parcel.trackingNumber();
          return bulk.ship(parcel.orderId(), shipment, key);
        },
        (parcel, outcome) -> outcome.rejection().ifPresent(reason -> report(parcel, reason)));
  }

  // end::carrierFile[]

  @Test
  void repeatedCarrierFileShipsEachOrderOnceEvenIfTwoShareAParcel() {
    Checkout cart =
        Checkout.by(shop.user("Ada", 900).id()).item(shop.product("Mug", 100, 9).id(), 1);
    List<Parcel> file =
        Stream.generate(() -> new Parcel(engine.orders().checkout(cart).orElseThrow().id(), "1Z1"))
            .limit(2)
            .toList();
    engine.orders().hold(file.get(1).orderId(), "too-late").orElseThrow();

    recordParcels(file);
    recordParcels(file);

    assertThat(problems).isEmpty();
    assertThat(engine.orders().details(file.stream().map(Parcel::orderId).toList()).values())
        .hasSize(2)
        .allSatisfy(details -> assertThat(details.shipments()).hasSize(1));
  }
}
