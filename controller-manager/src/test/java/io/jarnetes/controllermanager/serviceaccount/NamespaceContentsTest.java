package io.jarnetes.controllermanager.serviceaccount;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.controllermanager.rootca.RootCaPublisher;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Every namespace gets a ServiceAccount and the CA certificate. */
class NamespaceContentsTest {

    private static final Settings SETTINGS =
            new Settings("PEM", null, null, Duration.ofDays(1), null, Duration.ofSeconds(50), 0);

    @AutoClose private final World world = new World(1, SETTINGS);

    @Test
    void recreatesTheServiceAccountAndTheCaConfigMap() {
        world.store().create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "ns")));
        world.start(ServiceAccountController::start, RootCaPublisher::start);
        world.until("the ServiceAccount", () -> !world.gone(Resource.SERVICE_ACCOUNTS, "default"));
        world.until("the ConfigMap", () -> !world.gone(Resource.CONFIG_MAPS, "kube-root-ca.crt"));
        assertThat(
                        world.get(Resource.CONFIG_MAPS, "kube-root-ca.crt")
                                .annotation("kubernetes.io/description"))
                .startsWith("Contains a CA bundle that can be used to verify the kube-apiserver");
        world.settle();
        world.delete(Resource.SERVICE_ACCOUNTS, "default");
        world.until(
                "the recreated ServiceAccount",
                () -> !world.gone(Resource.SERVICE_ACCOUNTS, "default"));
        world.edit(Resource.CONFIG_MAPS, "kube-root-ca.crt", "{data: {ca.crt: other, more: x}}");
        world.until(
                "the restored ConfigMap",
                () ->
                        world.get(Resource.CONFIG_MAPS, "kube-root-ca.crt")
                                .at("data")
                                .toString()
                                .equals("{\"ca.crt\":\"PEM\"}"));
    }

    @Test
    void ignoresTerminatingNamespaces() {
        world.store().create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "ns")));
        world.store().delete(Resource.NAMESPACES, "", "ns", Trees.object());
        world.store().create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "new")));
        world.start(ServiceAccountController::start, RootCaPublisher::start);
        world.until(
                "the contents of the other namespace",
                () ->
                        world.store().find(Resource.SERVICE_ACCOUNTS, "new", "default").isPresent()
                                && world.store()
                                        .find(Resource.CONFIG_MAPS, "new", "kube-root-ca.crt")
                                        .isPresent());
        assertThat(world.gone(Resource.SERVICE_ACCOUNTS, "default")).isTrue();
        assertThat(world.gone(Resource.CONFIG_MAPS, "kube-root-ca.crt")).isTrue();
    }
}
