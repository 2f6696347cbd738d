package io.orderingengine.catalog;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.support.CopyOnWriteFields;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a product to add to the catalog, with 1 to 1,000 options. Immutable: each configuration
 * method returns a modified copy.
 */
public final class NewProduct {
  private static final int MAX_OPTIONS = 1_000;

  private final Fields fields;

  private NewProduct(Fields fields) {
    this.fields = fields;
  }

  private static final class Fields extends CopyOnWriteFields<Fields> {
    final String brand;
    final String name;
    @Nullable String externalId;
    List<NewProductOption> options = List.of();
    @Nullable ProductId id;

    Fields(String brand, String name) {
      this.brand = brand;
      this.name = name;
    }
  }

  /** Creates a product with a brand and a name, each of 1 to 255 characters, and no options yet. */
  public static NewProduct of(String brand, String name) {
    Require.text("brand", brand, Require.TEXT);
    return new NewProduct(new Fields(brand, Require.text("name", name, Require.TEXT)));
  }

  /** Creates a product with a name of 1 to 255 characters, no brand and no options yet. */
  public static NewProduct named(String name) {
    return new NewProduct(new Fields("", Require.text("name", name, Require.TEXT)));
  }

  /**
   * Creates a product with no brand and no variants. The product has a single option, whose value
   * is empty; see {@link Product#onlyOption}.
   */
  public static NewProduct named(String name, Money price, long stock) {
    return named(name).option(NewProductOption.only(price, stock));
  }

  /** Adds an option; see {@link NewProductOption#of}. */
  public NewProduct option(String value, Money price, long stock) {
    return option(NewProductOption.of(value, price, stock));
  }

  /** Adds an option. */
  public NewProduct option(NewProductOption option) {
    Require.present("option", option);
    Require.within(1, MAX_OPTIONS, "options", options().size() + 1);
    requireNew("externalId", NewProductOption::externalId, option);
    requireNew("id", NewProductOption::id, option);
    List<NewProductOption> more = Stream.concat(options().stream(), Stream.of(option)).toList();
    return new NewProduct(fields.with(next -> next.options = more));
  }

  private void requireNew(
      String field, Function<NewProductOption, @Nullable Object> key, NewProductOption option) {
    Object value = key.apply(option);
    if (value != null && options().stream().map(key).anyMatch(value::equals)) {
      throw new InvalidArgumentException(
          field, value, "must be different for each option, but '" + value + "' was given twice");
    }
  }

  /**
   * Assigns the product's id instead of letting the engine generate it. For example, use the
   * primary key from the application's own product table. Assign ids to all products or to none.
   */
  public NewProduct id(ProductId id) {
    Require.present("id", id);
    return new NewProduct(fields.with(next -> next.id = id));
  }

  /**
   * Sets the application's own id for this product: 1 to 255 characters, unique among products.
   *
   * <p>A SKU belongs to an option, even if the product has no variants: {@code
   * NewProduct.named("Mug").option(NewProductOption.only(price, stock).externalId("MUG"))}.
   */
  public NewProduct externalId(String externalId) {
    Require.text("externalId", externalId, Require.TEXT);
    return new NewProduct(fields.with(next -> next.externalId = externalId));
  }

  /** Returns the brand, or an empty string if there is none. */
  public String brand() {
    return fields.brand;
  }

  /** Returns the product name. */
  public String name() {
    return fields.name;
  }

  /** Returns the external id, or null if none is set. */
  public @Nullable String externalId() {
    return fields.externalId;
  }

  /** Returns the id, or null if the engine generates it. */
  public @Nullable ProductId id() {
    return fields.id;
  }

  /** Returns the options, in the order in which they were added. */
  public List<NewProductOption> options() {
    return fields.options;
  }

  @Override
  public String toString() {
    return "NewProduct[brand=%s, name=%s, externalId=%s, options=%s, id=%s]"
        .formatted(brand(), name(), externalId(), options(), id());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NewProduct that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return Arrays.asList(fields.brand, fields.name, fields.externalId, fields.options, fields.id);
  }
}
