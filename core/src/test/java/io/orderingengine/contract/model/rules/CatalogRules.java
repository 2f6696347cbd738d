package io.orderingengine.contract.model.rules;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.AddOption;
import io.orderingengine.contract.model.Call.AddProduct;
import io.orderingengine.contract.model.Call.AdjustStock;
import io.orderingengine.contract.model.Call.ChangePrice;
import io.orderingengine.contract.model.Call.Limit;
import io.orderingengine.contract.model.Call.NewOption;
import io.orderingengine.contract.model.Call.Rename;
import io.orderingengine.contract.model.Call.SetOnSale;
import io.orderingengine.contract.model.Call.SetStock;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Option;
import io.orderingengine.contract.model.rules.ModelState.Product;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The model's rules for products and their options. */
final class CatalogRules {
  private final ReferenceModel model;

  CatalogRules(ReferenceModel model) {
    this.model = model;
  }

  String addProduct(AddProduct c) {
    Set<String> named = new HashSet<>();
    for (NewOption option : c.options()) {
      if (option.externalId() != null && !named.add(option.externalId())) {
        return ResultFormat.INVALID_ARGUMENT;
      }
    }
    List<Object> content = Arrays.asList(c.externalId(), c.options());
    return model.keyed("product", 0, c.key(), content, () -> addProductOnce(c));
  }

  private String addProductOnce(AddProduct c) {
    String rejection = model.rejectIfTaken("product", c.externalId());
    for (NewOption option : c.options()) {
      rejection =
          rejection == null ? model.rejectIfTaken("option", option.externalId()) : rejection;
    }
    if (rejection != null) {
      return rejection;
    }
    long id = model.rows.products.size() + 1L;
    Product product = new Product();
    product.id = id;
    product.externalId = c.externalId();
    product.created = model.now;
    product.modified = model.now;
    model.rows.products.put(id, product);
    model.claimExternalId("product", c.externalId(), id);
    model.write("event", "PRODUCT_ADDED", id, 0, 0, 0, model.now);
    c.options().forEach(option -> add(product, option));
    return ResultFormat.line("product", id);
  }

  private Option add(Product product, NewOption added) {
    Option option = new Option();
    option.id = model.rows.options.size() + 1L;
    option.product = product;
    option.price = added.price();
    option.stock = added.stock();
    option.perCustomer = added.perCustomer();
    option.counter = added.perCustomer() == null ? null : option;
    option.externalId = added.externalId();
    option.created = creationTimeOfNextOption(product);
    option.modified = option.created;
    model.rows.options.put(option.id, option);
    model.claimExternalId("option", added.externalId(), option.id);
    model.write("adjustment", option.id, added.stock(), null, model.now);
    model.write("event", "OPTION_ADDED", option.id, 0, added.stock(), 0, model.now);
    return option;
  }

  /** A new option is listed last, even if the clock has gone back. */
  private Instant creationTimeOfNextOption(Product product) {
    return model.rows.options.values().stream()
        .filter(option -> option.product.id == product.id)
        .map(option -> option.created)
        .reduce(model.now, (one, other) -> other.isAfter(one) ? other : one);
  }

  String addOption(AddOption c) {
    List<Object> content = List.of(c.product(), c.option());
    return model.keyed("option", 0, c.key(), content, () -> addOptionOnce(c));
  }

  private String addOptionOnce(AddOption c) {
    Product product = model.rows.products.get(c.product());
    if (product == null) {
      return ResultFormat.rejection("PRODUCT_NOT_FOUND", c.product());
    }
    String rejection = model.rejectIfTaken("option", c.option().externalId());
    return rejection != null ? rejection : ResultFormat.line("option", add(product, c.option()).id);
  }

  String rename(Rename c) {
    Product product = model.rows.products.get(c.product());
    if (product == null) {
      return ResultFormat.rejection("PRODUCT_NOT_FOUND", c.product());
    }
    if (product.name.equals(c.name())) {
      return ResultFormat.line("product", product.id);
    }
    model.write("event", "PRODUCT_RENAMED", product.id, 0, 0, 0, model.now);
    product.name = c.name();
    product.modified = model.modified(product.modified);
    model.rows.options.values().stream()
        .filter(option -> option.product == product)
        .forEach(option -> option.modified = model.modified(option.modified));
    return ResultFormat.line("product", product.id);
  }

  /**
   * Sets or removes a purchase limit. If several options do not exist, the engine's rejection names
   * the one with the lowest id. The model's rejection therefore names the one with the highest
   * entity number, because the id of a nonexistent option is {@code Long.MAX_VALUE} minus its
   * number.
   */
  String limit(Limit c) {
    List<Long> numbers = c.options().stream().distinct().sorted().toList();
    for (int i = numbers.size() - 1; i >= 0; i--) {
      if (!model.rows.options.containsKey(numbers.get(i))) {
        return ResultFormat.rejection("PRODUCT_OPTION_NOT_FOUND", numbers.get(i));
      }
    }
    List<Option> options = numbers.stream().map(model.rows.options::get).toList();
    Option counter = c.perCustomer() == null ? null : model.counter(options);
    boolean isShared = counter != null && options.size() > 1;
    for (Option option : options) {
      if (option.counter != counter
          || option.sharesLimit != isShared
          || !Objects.equals(option.perCustomer, c.perCustomer())) {
        option.counter = counter;
        option.sharesLimit = isShared;
        option.perCustomer = c.perCustomer();
        touch(option, "STOCK_ADJUSTED", 0);
      }
    }
    return ResultFormat.line("option", options.get(0).id);
  }

  String changePrice(ChangePrice c) {
    return c.price() < 0
        ? ResultFormat.INVALID_ARGUMENT
        : onOption("price", c.option(), c.price(), null, option -> priced(option, c.price()));
  }

  private String priced(Option option, long price) {
    if (option.price != price) {
      option.price = price;
      touch(option, "PRICE_CHANGED", price);
    }
    return null;
  }

  String setForSale(SetOnSale c) {
    return onOption("sale", c.option(), c.onSale(), c.key(), option -> sold(option, c.onSale()));
  }

  private String sold(Option option, boolean onSale) {
    if (option.onSale != onSale) {
      option.onSale = onSale;
      touch(option, onSale ? "SALE_OPENED" : "SALE_CLOSED", 0);
    }
    return null;
  }

  String adjustStock(AdjustStock c) {
    return c.units() == 0
        ? ResultFormat.INVALID_ARGUMENT
        : onOption("stock", c.option(), c.units(), c.key(), option -> adjust(option, c.units()));
  }

  private String adjust(Option option, long units) {
    if (option.stock + units < 0) {
      return ResultFormat.rejection("OUT_OF_STOCK", option.id, -units, option.stock);
    }
    var stock = new IncomingRules(model);
    touch(option, "STOCK_ADJUSTED", stock.add(option, units - stock.receive(option, units), null));
    return null;
  }

  String adjustIncoming(Call.AdjustIncoming c) {
    return c.units() == 0
        ? ResultFormat.INVALID_ARGUMENT
        : onOption(
            "incoming", c.option(), c.units(), c.key(), option -> announce(option, c.units()));
  }

  private String announce(Option option, long units) {
    long before = option.incoming == null ? 0 : option.incoming;
    long after = Math.max(0, before + units);
    if (after != before) {
      option.incoming = after;
      touch(option, "STOCK_ADJUSTED", new IncomingRules(model).add(option, after - before, null));
    }
    return null;
  }

  String setStockLevel(Call.SetStockLevel c) {
    Option option = model.rows.options.get(c.option());
    if (option == null) {
      return "PRODUCT_OPTION_NOT_FOUND";
    }
    var rules = new IncomingRules(model);
    long found = c.onHand() - rules.onHand(option);
    long more = c.incoming() - (option.incoming == null ? 0 : option.incoming);
    if (found != 0 || more != 0) {
      long arrived = rules.receive(option, Math.min(found, -more));
      option.incoming = more == 0 ? option.incoming : (Long) c.incoming();
      touch(
          option,
          "STOCK_ADJUSTED",
          rules.add(option, more + arrived, null) + rules.add(option, found - arrived, null));
    }
    return ResultFormat.line("level", c.onHand(), c.incoming(), option.stock, option.shortage);
  }

  String setStock(SetStock c) {
    return c.units() < 0 || c.units() > NewProductOption.MAX_STOCK
        ? ResultFormat.INVALID_ARGUMENT
        : onOption("count", c.option(), c.units(), null, option -> setStock(option, c));
  }

  private String setStock(Option option, SetStock c) {
    if (option.stock != c.expected()) {
      return ResultFormat.rejection("STOCK_CHANGED", option.id, c.expected(), option.stock);
    }
    return c.units() == option.stock ? null : adjust(option, c.units() - option.stock);
  }

  private void touch(Option option, String event, long amount) {
    option.modified = model.modified(option.modified);
    model.write("event", event, option.id, 0, amount, 0, model.now);
  }

  private String onOption(
      String kind, long id, Object wanted, String key, Function<Option, String> command) {
    return model.keyed(
        kind,
        0,
        key,
        List.of(id, wanted),
        () -> {
          Option option = model.rows.options.get(id);
          String rejection =
              option == null
                  ? ResultFormat.rejection("PRODUCT_OPTION_NOT_FOUND", id)
                  : command.apply(option);
          return rejection != null ? rejection : ResultFormat.line("option", id);
        });
  }
}
