package io.jarnetes.examples.website;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** The custom resource that users create; {@code websites.yaml} defines it. */
@Group("example.org")
@Version("v1")
public final class Website extends CustomResource<Website.Spec, Website.Status>
        implements Namespaced {

    private static final long serialVersionUID = 1;

    /** The desired state. */
    public static final class Spec {
        private String image = "";
        private int replicas = 1;

        public String getImage() {
            return image;
        }

        public void setImage(String image) {
            this.image = image;
        }

        public int getReplicas() {
            return replicas;
        }

        public void setReplicas(int replicas) {
            this.replicas = replicas;
        }
    }

    /** The actual state. */
    public static final class Status {
        private int readyReplicas;

        public int getReadyReplicas() {
            return readyReplicas;
        }

        public void setReadyReplicas(int readyReplicas) {
            this.readyReplicas = readyReplicas;
        }
    }
}
