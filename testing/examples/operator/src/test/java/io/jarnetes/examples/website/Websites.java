package io.jarnetes.examples.website;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;

/** Makes the websites of the tests. */
final class Websites {

    private Websites() {}

    static Website of(String namespace, String name, String image, int replicas) {
        Website website = new Website();
        website.setMetadata(
                new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
        website.setSpec(new Website.Spec());
        website.getSpec().setImage(image);
        website.getSpec().setReplicas(replicas);
        return website;
    }
}
