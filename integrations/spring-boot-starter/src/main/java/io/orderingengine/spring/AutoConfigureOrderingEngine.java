package io.orderingengine.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Adds the {@code OrderingEngine} bean to a test slice that has a {@code DataSource}, such as
 * {@code @DataJpaTest} or {@code @JdbcTest}. The engine joins the test's transaction, so its
 * changes are rolled back with the test. The background jobs do not run, unless {@code
 * ordering-engine.jobs=true} is set.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(TestSliceDefaults.class)
@ImportAutoConfiguration({
  OrderingEngineAutoConfiguration.class,
  OrderingJpaAutoConfiguration.class
})
public @interface AutoConfigureOrderingEngine {}
