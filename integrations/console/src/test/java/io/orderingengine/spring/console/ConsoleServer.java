package io.orderingengine.spring.console;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.realm.GenericPrincipal;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.ValveBase;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.config.annotation.DelegatingWebMvcConfiguration;
import org.springframework.web.servlet.function.RouterFunction;

/** A Tomcat on loopback that serves a fixture's console to the user that the fixture has now. */
final class ConsoleServer implements AutoCloseable {
  private final Tomcat tomcat = new Tomcat();

  ConsoleServer(ConsoleFixture console, Path folder, Class<?>... beans) throws LifecycleException {
    var application = new GenericWebApplicationContext();
    AnnotationConfigUtils.registerAnnotationConfigProcessors(application);
    application.registerBean(DelegatingWebMvcConfiguration.class);
    application.registerBean(RouterFunction.class, () -> console.routes);
    for (Class<?> bean : beans) {
      application.registerBean(bean);
    }
    tomcat.setBaseDir(folder.toString());
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    Context root = tomcat.addContext("", folder.toString());
    Tomcat.addServlet(root, "shop", new DispatcherServlet(application));
    root.addServletMappingDecoded("/", "shop");
    if (console.user != null) {
      root.getPipeline().addValve(login(new GenericPrincipal(console.user, List.of(console.role))));
    }
    tomcat.start();
  }

  private static ValveBase login(GenericPrincipal user) {
    return new ValveBase() {
      @Override
      public void invoke(Request request, Response response) throws IOException, ServletException {
        request.setUserPrincipal(user);
        getNext().invoke(request, response);
      }
    };
  }

  int port() {
    return tomcat.getConnector().getLocalPort();
  }

  @Override
  public void close() throws LifecycleException {
    tomcat.stop();
    tomcat.destroy();
  }
}
