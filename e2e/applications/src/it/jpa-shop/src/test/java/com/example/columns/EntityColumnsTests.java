package com.example.columns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.AutoConfigureOrderingEngine;
import io.orderingengine.spring.JpaConverters;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Converter;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** Tests the columns that Hibernate creates for the engine's ids and money. */
class EntityColumnsTests {
  private static final String ALLOWED =
      "ordering-engine.allow-binary-columns="
          + "Plain.account,Plain.id,Plain.total,Plain_products.products,Plain_units.units_KEY";

  @Entity(name = "Converted")
  static class Converted {
    @Id long id;

    @Convert(converter = JpaConverters.UserIdConverter.class)
    UserId userId;

    @Convert(converter = JpaConverters.ProductIdConverter.class)
    ProductId productId;

    @Convert(converter = JpaConverters.ProductOptionIdConverter.class)
    ProductOptionId productOptionId;

    @Convert(converter = JpaConverters.CouponIdConverter.class)
    CouponId couponId;

    @Convert(converter = JpaConverters.IssuedCouponIdConverter.class)
    IssuedCouponId issuedCouponId;

    @Convert(converter = JpaConverters.OrderIdConverter.class)
    OrderId orderId;

    @Convert(converter = JpaConverters.MoneyConverter.class)
    Money money;
  }

  @Entity(name = "Plain")
  static class Plain {
    @Id OrderId id = OrderId.of(1);
    Money total = Money.of(2);
    CouponId ownConverter = CouponId.of(3);
    byte[] picture;
    @Embedded Buyer buyer;
    @ElementCollection List<ProductId> products;
    @ElementCollection Map<ProductOptionId, Long> units;
    @ManyToOne Converted parent;
    @ManyToMany List<Converted> related;
  }

  @Embeddable
  static class Buyer {
    UserId account;
  }

  @Converter(autoApply = true)
  static class OwnConverter implements AttributeConverter<CouponId, String> {
    @Override
    public String convertToDatabaseColumn(CouponId id) {
      return "C" + id;
    }

    @Override
    public CouponId convertToEntityAttribute(String column) {
      return CouponId.of(column.substring(1));
    }
  }

  @AutoConfigureOrderingEngine
  static class Application {
    @Bean
    DataSource dataSource() {
      return new DriverManagerDataSource("jdbc:h2:mem:columns;DB_CLOSE_DELAY=-1");
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entities(DataSource database) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(database);
      factory.setPackagesToScan("com.example.columns");
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "update"));
      return factory;
    }
  }

  private static SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE);
  }

  @Test
  void binaryColumnsStopTheStartup() {
    assertThatThrownBy(() -> application().run().close()).hasMessageContaining(ALLOWED + ".");
  }

  @Test
  void convertersApplyOnlyWhereNamed() {
    try (var context = application().run("--" + ALLOWED);
        EntityManager entities =
            context.getBean(EntityManagerFactory.class).createEntityManager()) {
      entities.getTransaction().begin();
      List.of(filled(), new Converted(), new Plain()).forEach(entities::persist);
      entities.getTransaction().commit();
      entities.clear();
      var database = new JdbcTemplate(context.getBean(DataSource.class));

      assertThat(entities.find(Converted.class, 8L)).usingRecursiveComparison().isEqualTo(filled());
      assertThat(entities.find(Converted.class, 0L)).hasAllNullFieldsOrPropertiesExcept("id");
      assertThat(database.queryForMap("SELECT * FROM Converted WHERE id = 8").values())
          .containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
      var sum = entities.createQuery("SELECT SUM(c.money) FROM Converted c WHERE c.orderId = ?1");
      assertThat(sum.setParameter(1, OrderId.of(6)).getSingleResult()).isEqualTo(7L);

      Map<String, Object> plain = database.queryForMap("SELECT * FROM Plain");
      assertThat(plain.get("total")).isInstanceOf(byte[].class);
      assertThat(plain.get("ownConverter")).isEqualTo("C3");
    }
  }

  private static Converted filled() {
    var entity = new Converted();
    entity.userId = UserId.of(1);
    entity.productId = ProductId.of(2);
    entity.productOptionId = ProductOptionId.of(3);
    entity.couponId = CouponId.of(4);
    entity.issuedCouponId = IssuedCouponId.of(5);
    entity.orderId = OrderId.of(6);
    entity.money = Money.of(7);
    entity.id = 8;
    return entity;
  }
}
