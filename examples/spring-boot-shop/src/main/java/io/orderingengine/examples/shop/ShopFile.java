package io.orderingengine.examples.shop;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.util.Currency;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.core.io.support.EncodedResource;
import org.springframework.core.io.support.PropertySourceFactory;
import org.springframework.util.FileCopyUtils;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads each value of {@code shop.yml} as text. Spring Boot would turn {@code 00123} into 83, and
 * {@code NO} into false.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ShopSettings.class)
@PropertySource(value = "${shop-file:classpath:shop.yml}", factory = ShopFile.TextYaml.class)
final class ShopFile {
  /** Matches a line such as {@code name: Pencil #2}, of which YAML would drop a part. */
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("(?m)^[ -]*(id|name|value|sku):(?! *[\"'])( +&|[^#\\r\\n]* #(\\S| \\d)).*");

  /** Spring Boot would ignore any other key inside a product. */
  private static final String PRODUCT_KEY =
      "shop\\.products\\[\\d+]\\.(id|name|options|sku|price|stock|options\\[\\d+]\\.(value|sku|price|stock))";

  private static final Logger LOGGER = LoggerFactory.getLogger(ShopFile.class);

  /** Warns of a tax rate that is valid, but probably not meant. */
  ShopFile(ShopSettings settings) {
    BigDecimal percent = settings.taxPercent();
    if (percent.signum() > 0 && percent.compareTo(BigDecimal.ONE) < 0) {
      LOGGER.warn(
          "shop.yml: tax-percent is {}, which means {}%. For {}%, write that number",
          percent, percent, percent.movePointRight(2).toPlainString());
    }
  }

  /** Accepts a currency in any case, also in the console's setting, which copies the shop's. */
  @Bean
  @ConfigurationPropertiesBinding
  static CurrencyCodes currencyCodes() {
    return new CurrencyCodes();
  }

  static final class CurrencyCodes implements Converter<String, Currency> {
    @Override
    public Currency convert(String code) {
      return Currency.getAvailableCurrencies().stream()
          .filter(currency -> currency.getCurrencyCode().equalsIgnoreCase(code.strip()))
          .findAny()
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "shop.yml: write the currency '%s' as a code, like USD or EUR"
                          .formatted(code)));
    }
  }

  static final class TextYaml extends YamlPropertiesFactoryBean implements PropertySourceFactory {
    @Override
    public PropertiesPropertySource createPropertySource(
        @Nullable String name, EncodedResource file) throws IOException {
      Properties values = read(file);
      for (String key : values.stringPropertyNames()) {
        if (!key.startsWith("shop.")) {
          throw new IllegalArgumentException(
              "shop.yml: indent '%s' by two spaces, below 'shop:'"
                  .formatted(key.split("[.\\[]", 2)[0]));
        }
        if (key.matches("shop\\.products[.\\[].*") && !key.matches(PRODUCT_KEY)) {
          String product = values.getProperty(key.replaceFirst("].*", "].name"), "");
          throw new IllegalArgumentException(
              "shop.yml, product (%s): check the spelling, the dashes and the indentation of %s"
                  .formatted(product, key));
        }
      }
      // Spring Boot would report an unknown currency without a message.
      values.computeIfPresent(
          "shop.currency", (key, code) -> new CurrencyCodes().convert(code.toString()).toString());
      return new PropertiesPropertySource("shop.yml", values);
    }

    private Properties read(EncodedResource file) throws IOException {
      try {
        Matcher line =
            NEEDS_QUOTES.matcher(
                FileCopyUtils.copyToString(new UnicodeReader(file.getInputStream())));
        if (line.find()) {
          throw new IllegalArgumentException(
              "shop.yml: put quotes around the text of " + line.group().strip());
        }
        setResources(file.getResource());
        return createProperties();
      } catch (CharacterCodingException e) {
        throw new IllegalArgumentException("shop.yml: save the file as UTF-8", e);
      } catch (YAMLException e) {
        throw new IllegalArgumentException(
            "shop.yml: check the indentation and the quotes: " + e.getMessage(), e);
      }
    }

    @Override
    protected Yaml createYaml() {
      var reading = new LoaderOptions();
      reading.setAllowDuplicateKeys(false);
      var writing = new DumperOptions();
      var onlyText =
          new Resolver() {
            @Override
            protected void addImplicitResolvers() {
              addImplicitResolver(Tag.MERGE, MERGE, "<");
            }
          };
      return new Yaml(
          new SafeConstructor(reading), new Representer(writing), writing, reading, onlyText);
    }
  }
}
