package shop;

import io.distric.worker.Worker;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A Spring Boot application with a worker. */
@SpringBootApplication
public class SpringShop {

  record Guest(String name) {}

  @Bean(initMethod = "start", destroyMethod = "stop")
  Worker worker() {
    Worker worker = Worker.fromEnvironment();
    worker.task(
        "shop.greet", Guest.class, (guest, task) -> Map.of("text", "Hello " + guest.name()));
    return worker;
  }

  public static void main(String[] arguments) {
    SpringApplication application = new SpringApplication(SpringShop.class);
    application.setKeepAlive(true);
    application.run(arguments);
  }
}
