package example;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Writes a ConfigMap when it starts. It knows nothing about Jarnetes. */
@SpringBootApplication
public class Application {

    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Bean
    KubernetesClient client() {
        return new KubernetesClientBuilder().build();
    }

    @Bean
    ApplicationRunner greet(KubernetesClient client) {
        var greeting = new ConfigMapBuilder().addToData("text", "hello");
        greeting.withNewMetadata().withName("greeting").endMetadata();
        return args -> client.resource(greeting.build()).serverSideApply();
    }
}
