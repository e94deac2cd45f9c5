package example;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/** Writes a ConfigMap when the application starts. It knows nothing about Jarnetes. */
@ApplicationScoped
public class Greeter {

    void greet(@Observes StartupEvent start, KubernetesClient client) {
        var greeting = new ConfigMapBuilder().addToData("text", "hello");
        greeting.withNewMetadata().withName("greeting").endMetadata();
        client.resource(greeting.build()).serverSideApply();
    }
}
