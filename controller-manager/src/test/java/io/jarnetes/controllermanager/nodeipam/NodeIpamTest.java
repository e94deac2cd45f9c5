package io.jarnetes.controllermanager.nodeipam;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.Node;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class NodeIpamTest {

    private static void add(World world, String name, String ranges) {
        world.put(
                Resource.NODES,
                "{metadata: {name: %s}, spec: {podCIDRs: [%s]}}".formatted(name, ranges));
    }

    private static List<String> ranges(World world, String name) {
        world.until(
                "the range of " + name,
                () -> world.get(Resource.NODES, name).present("spec", "podCIDR"));
        return new Node(world.get(Resource.NODES, name)).podCidrs();
    }

    private static List<String> join(World world, String name) {
        add(world, name, "");
        return ranges(world, name);
    }

    @Test
    void nodesGetARangeOfEachFamily() {
        try (World world =
                World.tuned(
                        Map.of(
                                "cluster-cidr",
                                "fd00::/56,10.1.0.0/16",
                                "node-cidr-mask-size-ipv4",
                                26))) {
            world.start(NodeIpam::start);
            assertThat(join(world, "a")).containsExactly("fd00::/64", "10.1.0.0/26");
            assertThat(join(world, "b")).containsExactly("fd00:0:0:1::/64", "10.1.0.64/26");
            assertThat(world.get(Resource.NODES, "a").text("spec", "podCIDR"))
                    .isEqualTo("fd00::/64");
        }
    }

    @Test
    void rangesOfServicesAndOtherNodesAreLeftOut() {
        try (World world =
                World.tuned(
                        Map.of(
                                "cluster-cidr",
                                "10.1.0.0/16",
                                "service-cluster-ip-range",
                                "10.1.0.0/23"))) {
            add(world, "small", "10.1.2.128/25");
            add(world, "large", "10.1.4.0/22");
            add(world, "outside", "10.0.0.0/24");
            world.start(NodeIpam::start);
            assertThat(join(world, "a")).containsExactly("10.1.3.0/24");
            assertThat(join(world, "b")).containsExactly("10.1.8.0/24");
        }
    }

    @Test
    void aDeletedNodesRangeIsReusedLast() {
        try (World world = World.tuned(Map.of("cluster-cidr", "10.1.0.0/23"))) {
            join(world.start(NodeIpam::start), "a");
            world.delete(Resource.NODES, "a");
            assertThat(join(world, "b")).containsExactly("10.1.1.0/24");
            assertThat(join(world, "c")).containsExactly("10.1.0.0/24");
            add(world, "d", "");
            world.until(
                    "the event",
                    () ->
                            world.events()
                                    .contains(
                                            "CIDRNotAvailable: Node d status is now: CIDRNotAvailable"));
            world.delete(Resource.NODES, "b");
            assertThat(ranges(world, "d")).containsExactly("10.1.1.0/24");
        }
    }

    @Test
    void noRangeIsGivenTwiceWhileTheInformerIsBehind() {
        try (World world = World.tuned(Map.of("cluster-cidr", "10.1.0.0/24"))) {
            add(world, "a", "");
            add(world, "b", "");
            world.server().hold(Resource.NODES);
            world.start(NodeIpam::start);
            world.until("the event", () -> world.events().toString().contains("CIDRNotAvailable"));
            assertThat(Node.all(world.store().list(Resource.NODES, "")))
                    .flatMap(Node::podCidrs)
                    .containsExactly("10.1.0.0/24");
        }
    }

    @Test
    void aFailedWriteIsRepeatedWithTheSameRange() {
        try (World world = World.tuned(Map.of("cluster-cidr", "10.1.0.0/16"))) {
            AtomicBoolean first = new AtomicBoolean(true);
            world.server()
                    .refuse(ask ->
                            ask.method().equals("PATCH") && first.getAndSet(false)
                                    ? ApiException.of(504, Json.of())
                                    : null);
            assertThat(join(world.start(NodeIpam::start), "a")).containsExactly("10.1.0.0/24");
            world.until(
                    "the event", () -> world.events().toString().contains("CIDRAssignmentFailed"));
        }
    }
}
