package io.orderingengine.spring.console.internal.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an outdated form keeps only what the operator has edited. */
final class UntouchedFieldsTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final Catalog catalog = shop.engine.catalog();
  private final ProductOptionId mug = shop.mug(50);
  private final Checkout cart =
      Checkout.by(shop.customer("Ada", 1_000))
          .item(mug, 4)
          .metadata("address", "Old Road\nLeeds")
          .metadata("note", "ring");
  private final OrderId id = orders.checkout(cart).orElseThrow().id();

  /** Submits a form as a browser does, including its text areas. */
  private String submit(String form, String... typed) throws Exception {
    Stream<String> areas =
        Pattern.compile("(?s)<textarea name=\"([^\"]*)\"[^>]*>\n(.*?)</textarea>")
            .matcher(form)
            .results()
            .flatMap(area -> Stream.of(area.group(1), area.group(2).replaceAll("\r?\n", "\r\n")));
    return shop.submitForm(form, Stream.concat(areas, Stream.of(typed)).toArray(String[]::new));
  }

  private void submitTwice(String form, String... typed) throws Exception {
    String outdated = submit(form, typed);
    assertThat(outdated).contains("out of date");
    submit(outdated);
  }

  @Test
  void editedNoteDoesNotRestoreTheOldAddress() throws Exception {
    String form = shop.page("act?do=metadata&id=" + id);
    orders.changeMetadata(id, Map.of("address", "New Road")).orElseThrow();

    submitTwice(form, "value-note", "knock");

    assertThat(orders.metadata(id)).isEqualTo(Map.of("address", "New Road", "note", "knock"));
  }

  @Test
  void fieldThatBothHaveChangedShowsBothValues() throws Exception {
    String form = shop.page("act?do=metadata&id=" + id);
    orders.changeMetadata(id, Map.of("address", "New Road")).orElseThrow();

    assertThat(submit(form, "value-address", "My Road"))
        .contains("My Road</textarea>", "Changed meanwhile to: New Road");
  }

  @Test
  void trackingNumberIsNotRestored() throws Exception {
    long parcel = orders.ship(id, NewShipment.ofRest().reference("old"), "k").orElseThrow().id();
    String form = shop.page("act?do=tracking&id=" + id + "&shipment=" + parcel);
    orders.changeShipmentReference(id, parcel, "new").orElseThrow();

    submitTwice(form);

    assertThat(orders.details(id).orElseThrow().shipments().get(0).reference()).isEqualTo("new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"price", "stock", "option-external-id"})
  void optionIsNotRestored(String action) throws Exception {
    String form = shop.page("act?do=" + action + "&id=" + mug);
    catalog.changePrice(mug, Money.of(60)).orElseThrow();
    catalog.adjustStock(mug, 7).orElseThrow();
    ProductOption changed = catalog.changeOptionExternalId(mug, "MUG").orElseThrow();

    submitTwice(form);

    assertThat(catalog.findOption(mug)).contains(changed);
  }

  @ParameterizedTest
  @CsvSource({"ship, 3", "waive, 150", "collect, 150"})
  void proposedAmountFollowsTheOrder(String action, String proposed) throws Exception {
    OrderId order = orders.acceptUnpaid(orders.place(cart).orElseThrow().id()).orElseThrow().id();
    String form = shop.page("act?do=" + action + "&id=" + order);
    orders
        .grantRefund(
            order,
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(submit(form, "note", "kept"))
        .containsPattern("name=\"(amount|units-\\d+)\"[^>]* value=\"" + proposed + "\"");
  }
}
