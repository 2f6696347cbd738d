package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.ShopSettings;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import java.text.Collator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The countries to which the shop delivers. Templates call it as {@code @countries}. */
@Component
public final class Countries implements ConstraintValidator<Deliverable, String> {
  private static final List<Locale> ALL =
      Stream.of(Locale.getISOCountries())
          .map(code -> new Locale.Builder().setRegion(code).build())
          .toList();

  private static final List<String> NAMES =
      ALL.stream()
          .map(country -> country.getDisplayCountry(Locale.ENGLISH))
          .sorted(Collator.getInstance(Locale.ENGLISH))
          .toList();

  /** The countries that {@code shop.yml} lists; empty if the shop delivers everywhere. */
  private final List<String> listed;

  Countries(ShopSettings settings) {
    listed = settings.countries();
  }

  /** Returns the choices of the address form. */
  public List<String> offered() {
    return listed.isEmpty() ? NAMES : listed;
  }

  boolean accepts(String country) {
    return listed.isEmpty() ? exists(country) : listed.stream().anyMatch(country::equalsIgnoreCase);
  }

  @Override
  public boolean isValid(String country, ConstraintValidatorContext context) {
    if (!listed.isEmpty()) {
      String message = "We deliver only to " + String.join(", ", listed) + ".";
      context.disableDefaultConstraintViolation();
      context.buildConstraintViolationWithTemplate(message).addConstraintViolation();
    }
    return accepts(country);
  }

  /** Accepts an English name, and also a code or a country's own name, which a script may send. */
  private static boolean exists(String text) {
    Stream<String> codes =
        ALL.stream().flatMap(country -> Stream.of(country.getCountry(), country.getISO3Country()));
    Stream<String> ownNames =
        Stream.of(Locale.getAvailableLocales()).map(locale -> locale.getDisplayCountry(locale));
    return Stream.of(NAMES.stream(), Stream.of("UK"), codes, ownNames)
        .flatMap(names -> names)
        .anyMatch(text::equalsIgnoreCase);
  }
}
