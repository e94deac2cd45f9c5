package io.jarnetes.tests.kubernetes.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.histories.VolumeInvariants;
import java.util.List;
import java.util.stream.Stream;

/** Checks that no address, node port or volume is given out twice. */
final class Allocations {

    private Allocations() {}

    /** This holds at any time. */
    static void checkServices(ApiClient api) {
        List<KubeObject> services = Settled.list(api, Resource.SERVICES);
        assertThat(services.stream().map(each -> each.text("spec", "clusterIP")))
                .as("the addresses of the Services %s", services)
                .doesNotHaveDuplicates();
        assertThat(
                        services.stream()
                                .flatMap(each -> Trees.items(each.spec(), "ports").stream())
                                .map(port -> Trees.integer(port, 0, "nodePort"))
                                .filter(port -> port != 0))
                .as("the node ports of the Services %s", services)
                .doesNotHaveDuplicates();
    }

    /** This holds once the controllers have settled. */
    static void checkAll(ApiClient api) {
        checkServices(api);
        assertThat(
                        Settled.list(api, Resource.PODS).stream()
                                .filter(pod -> pod.text("status", "phase").equals("Running"))
                                .map(pod -> pod.text("status", "podIP")))
                .as("the addresses of the running Pods")
                .doesNotHaveDuplicates();
        List<KubeObject> claims = Settled.list(api, Resource.PERSISTENT_VOLUME_CLAIMS);
        List<KubeObject> volumes = Settled.list(api, Resource.PERSISTENT_VOLUMES);
        assertThat(claims.stream().map(claim -> claim.text("spec", "volumeName")))
                .filteredOn(name -> !name.isEmpty())
                .as("the volumes of the PVCs %s", claims)
                .doesNotHaveDuplicates();
        VolumeInvariants.checkBindings(Stream.concat(claims.stream(), volumes.stream()).toList());
    }
}
