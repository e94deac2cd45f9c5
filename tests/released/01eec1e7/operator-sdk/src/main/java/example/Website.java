package example;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** The custom resource that users create. */
@Group("example.org")
@Version("v1")
public class Website extends CustomResource<Website.Spec, Website.Status> implements Namespaced {

    public record Spec(String image, int replicas) {}

    public record Status(int readyReplicas, List<Condition> conditions) {}

    static Website named(String namespace, String name) {
        Website website = new Website();
        website.setMetadata(
                new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
        return website;
    }

    Website running(String image, int replicas) {
        setSpec(new Spec(image, replicas));
        return this;
    }
}
