package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the beans that are injected into other beans, directly or through a chain of beans. Creates
 * no bean. Not thread-safe.
 *
 * <p>Spring records a dependency only when it resolves that dependency. For {@code @Lazy} and
 * {@code ObjectProvider} injection points, and for beans that do not exist yet, this class
 * therefore counts every bean of the declared type.
 */
final class InjectedBeans {
  private final ConfigurableListableBeanFactory beans;
  private final Set<String> skipped = new HashSet<>();
  private final Set<String> found = new HashSet<>();
  private final Deque<String> pending = new ArrayDeque<>();

  private InjectedBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    skipped.addAll(namesOf(OrderingEngine.class, beans));
    skipped.addAll(namesOf(MaintenanceLifecycle.class, beans));
  }

  /**
   * Returns the names of the beans that {@code roots} can reach, except through the engine or the
   * starter's lookup of all handlers.
   */
  static Set<String> into(Collection<String> roots, ConfigurableListableBeanFactory beans) {
    var search = new InjectedBeans(beans);
    search.pending.addAll(roots);
    while (!search.pending.isEmpty()) {
      search.visit(search.pending.remove());
    }
    return search.found;
  }

  /** Returns the names of the beans of a type, without the hidden targets of scoped proxies. */
  static List<String> namesOf(Class<?> type, ConfigurableListableBeanFactory beans) {
    return Stream.of(beans.getBeanNamesForType(type, true, false))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
        .toList();
  }

  private void visit(String name) {
    Stream.of(beans.getDependenciesForBean(name)).forEach(this::add);
    add(ScopedProxyUtils.getTargetBeanName(name));
    if (beans.containsBeanDefinition(name)
        && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition) {
      try {
        visitDeclarations(definition, name);
      } catch (TypeNotPresentException | IllegalStateException | LinkageError missingClass) {
        // A bean may declare types of an optional library, which must not prevent the startup.
      }
    }
  }

  private void visitDeclarations(RootBeanDefinition definition, String name) {
    boolean exists = beans.containsSingleton(name);
    Class<?> type = ClassUtils.getUserClass(definition.getResolvableType().toClass());
    Executable factory = definition.getResolvedFactoryMethod();
    for (Executable creator :
        factory == null ? type.getDeclaredConstructors() : new Executable[] {factory}) {
      for (Parameter parameter : creator.getParameters()) {
        var declared = ResolvableType.forMethodParameter(MethodParameter.forParameter(parameter));
        if (!exists || isDeferred(parameter, declared)) {
          addAll(declared);
        }
      }
    }
    ReflectionUtils.doWithFields(
        type,
        field -> addAll(ResolvableType.forField(field)),
        field -> isDeferred(field, ResolvableType.forField(field)));
  }

  private static boolean isDeferred(AnnotatedElement point, ResolvableType type) {
    return point.isAnnotationPresent(Lazy.class)
        || ObjectFactory.class.isAssignableFrom(type.toClass())
        || type.toClass().getName().equals("jakarta.inject.Provider");
  }

  /** Adds the beans of a type, or of its elements if it is a container such as a list. */
  private void addAll(ResolvableType declared) {
    Stream.concat(
            Stream.of(declared, declared.getComponentType()), Stream.of(declared.getGenerics()))
        .map(ResolvableType::toClass)
        .filter(type -> type != Object.class)
        .forEach(type -> namesOf(type, beans).forEach(this::add));
  }

  private void add(String name) {
    if (beans.containsBeanDefinition(name) && !skipped.contains(name) && found.add(name)) {
      pending.add(name);
    }
  }
}
