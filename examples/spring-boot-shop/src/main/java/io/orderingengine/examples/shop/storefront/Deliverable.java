package io.orderingengine.examples.shop.storefront;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A country to which the shop delivers. */
@Constraint(validatedBy = Countries.class)
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Deliverable {
  String message() default "Choose a country from the list.";

  Class<?>[] groups() default {};

  Class<? extends Payload>[] payload() default {};
}
