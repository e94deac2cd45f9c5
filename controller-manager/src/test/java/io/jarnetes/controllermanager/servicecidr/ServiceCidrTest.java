package io.jarnetes.controllermanager.servicecidr;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ServiceCidrTest {

    @Test
    void aRangeIsNotDeletedWhileItsAddressesAreInUse() {
        try (World world = new World()) {
            world.put(
                    Resource.SERVICE_CIDRS,
                    "{metadata: {name: main}, spec: {cidrs: [10.0.0.0/24]}}");
            address(world, "10.0.0.7", "ipallocator.k8s.io");
            world.start(ServiceCidrController::start);
            world.until(
                    "ready",
                    () ->
                            world.get(Resource.SERVICE_CIDRS, "main").conditionTrue("Ready")
                                    && world.get(Resource.SERVICE_CIDRS, "main").finalizers().size()
                                            == 1);
            world.store().delete(Resource.SERVICE_CIDRS, "", "main", Trees.object());
            world.until(
                    "the condition of the terminating range",
                    () ->
                            world.get(Resource.SERVICE_CIDRS, "main")
                                    .condition("Ready")
                                    .reason()
                                    .equals("Terminating"));
            KubeObject range = world.get(Resource.SERVICE_CIDRS, "main");
            assertThat(range.condition("Ready").message())
                    .isEqualTo(
                            "There are still IPAddresses referencing the ServiceCIDR, please remove"
                                    + " them or create a new ServiceCIDR");
            world.advance(Duration.ofMinutes(1));
            assertThat(world.gone(Resource.SERVICE_CIDRS, "main")).isFalse();
            world.put(
                    Resource.SERVICE_CIDRS,
                    "{metadata: {name: wider}, spec: {cidrs: [10.0.0.0/16]}}");

            world.until("gone", () -> world.gone(Resource.SERVICE_CIDRS, "main"));
        }
    }

    private static void address(World world, String name, String manager) {
        world.put(
                Resource.IP_ADDRESSES,
                "{metadata: {name: %s, labels: {ipaddress.kubernetes.io/managed-by: %s}}}"
                        .formatted(name, manager));
    }

    @Test
    void anUnusedRangeGoesAfterTenSeconds() {
        try (World world = new World()) {
            world.put(
                    Resource.SERVICE_CIDRS,
                    "{metadata: {name: main}, spec: {cidrs: [10.0.0.0/9]}}");
            address(world, "10.128.0.1", "ipallocator.k8s.io");
            address(world, "10.0.0.1", "example.com");
            world.start(ServiceCidrController::start);
            world.delete(Resource.SERVICE_CIDRS, "main");

            world.advance(Duration.ofSeconds(9));
            assertThat(world.gone(Resource.SERVICE_CIDRS, "main")).isFalse();
            world.advance(Duration.ofSeconds(1));
            assertThat(world.gone(Resource.SERVICE_CIDRS, "main")).isTrue();
        }
    }
}
