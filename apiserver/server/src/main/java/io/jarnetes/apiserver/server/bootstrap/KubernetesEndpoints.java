package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.kubemodel.Trees;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The addresses of the {@code kubernetes} Service: those of all apiservers that renewed their key
 * {@code masterleases/IP} within the last 15 seconds (upstream's lease reconciler).
 */
final class KubernetesEndpoints {

    private static final long TTL_SECONDS = 15;
    private static final int PAGE = 500;
    private static final GroupVersionKind ENDPOINTS = new GroupVersionKind("", "v1", "Endpoints");
    private static final String DISCOVERY = "discovery.k8s.io";

    private final EtcdKv kv;
    private final TreeCodec codec;
    private final MediaType stored;
    private final String prefix;
    private final Seeder seeder;
    private final String address;
    private final int port;
    private boolean stopped;
    private boolean portPublished;

    /**
     * @param stored the encoding in which keys are written; every encoding is read
     * @param prefix of all keys, {@code /registry/}
     * @param address where clients reach this apiserver
     */
    KubernetesEndpoints(
            EtcdKv kv,
            TreeCodec codec,
            MediaType stored,
            String prefix,
            Seeder seeder,
            String address,
            int port) {
        this.stored = stored;
        this.kv = kv;
        this.codec = codec;
        this.prefix = prefix + "masterleases/";
        this.seeder = seeder;
        this.address = address;
        this.port = port;
    }

    /** Renews this server's key and brings the addresses up to date. */
    synchronized void renew() {
        if (stopped) {
            return;
        }
        ObjectNode lease = Trees.object();
        lease.put("apiVersion", "v1").put("kind", "Endpoints").putObject("metadata");
        lease.putArray("subsets").addObject().putArray("addresses").addObject().put("ip", address);
        kv.put(prefix + address, codec.encode(lease, stored), kv.grant(TTL_SECONDS));
        reconcile();
    }

    /** Removes this server's address, unless it is the only one. */
    synchronized void remove() {
        stopped = true;
        kv.delete(prefix + address);
        reconcile();
    }

    private void reconcile() {
        List<String> addresses = addresses();
        if (addresses.isEmpty()) {
            // Upstream refuses to erase all endpoints of the kubernetes Service, too.
            return;
        }
        ObjectNode found = seeder.get("", "endpoints", "default", "kubernetes").orElse(null);
        int published =
                found == null ? port : Trees.integer(found.at("/subsets/0/ports/0"), port, "port");
        // There is one port for all servers. That which started last decides, so they don't take
        // turns.
        int chosen = portPublished && !addresses.equals(List.of(address)) ? published : port;
        ensure("", "endpoints", found, endpoints(addresses, chosen), "subsets");
        ObjectNode slice = slice(addresses, chosen);
        found = seeder.get(DISCOVERY, "endpointslices", "default", "kubernetes").orElse(null);
        if (found != null && !found.path("addressType").equals(slice.path("addressType"))) {
            // The family of an EndpointSlice can't be changed.
            seeder.delete(DISCOVERY, "endpointslices", found);
            found = null;
        }
        ensure(DISCOVERY, "endpointslices", found, slice, "endpoints", "ports");
        portPublished = true;
    }

    private List<String> addresses() {
        TreeSet<String> found = new TreeSet<>();
        for (EtcdKv.Kv each : kv.range(prefix, EtcdKv.prefixEnd(prefix), PAGE, 0).kvs()) {
            try {
                JsonNode lease =
                        codec.decode(each.value(), mediaType(each.value()), ENDPOINTS).object();
                for (JsonNode subset : Trees.items(lease, "subsets")) {
                    Trees.items(subset, "addresses")
                            .forEach(item -> found.add(Trees.text(item, "ip")));
                }
            } catch (DecodeException e) {
                // If the value can't be read, the key still tells the address of another API
                // server. Keys that aren't addresses are ignored; somebody put them there by hand.
                String name = each.key().substring(prefix.length());
                if (isAddress(name)) {
                    found.add(name);
                }
            }
        }
        return List.copyOf(found);
    }

    private static boolean isAddress(String text) {
        try {
            return !InetAddress.ofLiteral(text).isAnyLocalAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static MediaType mediaType(byte[] value) {
        return value.length > 0 && value[0] == '{' ? MediaType.JSON : MediaType.PROTOBUF;
    }

    private void ensure(
            String group,
            String resource,
            @Nullable ObjectNode found,
            ObjectNode wanted,
            String... fields) {
        if (found == null) {
            seeder.create(group, resource, wanted);
            return;
        }
        List<String> different = new ArrayList<>();
        for (String field : fields) {
            if (!Trees.same(wanted.path(field), found.path(field))) {
                different.add(field);
            }
        }
        if (!different.isEmpty()) {
            seeder.update(
                    group,
                    resource,
                    "default",
                    "kubernetes",
                    current -> {
                        ObjectNode next = current == null ? wanted : current;
                        different.forEach(field -> next.set(field, wanted.path(field)));
                        return next;
                    });
        }
    }

    private static ObjectNode endpoints(List<String> addresses, int port) {
        ObjectNode endpoints = SystemObjects.object("v1", "Endpoints", "default", "kubernetes");
        Trees.child(endpoints, "metadata")
                .putObject("labels")
                .put("endpointslice.kubernetes.io/skip-mirror", "true");
        ObjectNode subset = endpoints.putArray("subsets").addObject();
        ArrayNode list = subset.putArray("addresses");
        addresses.forEach(ip -> list.addObject().put("ip", ip));
        ports(subset, port);
        return endpoints;
    }

    private static ObjectNode slice(List<String> addresses, int port) {
        ObjectNode slice =
                SystemObjects.object(DISCOVERY + "/v1", "EndpointSlice", "default", "kubernetes");
        Trees.child(slice, "metadata")
                .putObject("labels")
                .put("kubernetes.io/service-name", "kubernetes");
        List<String> ipv4 = addresses.stream().filter(ip -> !ip.contains(":")).toList();
        slice.put("addressType", ipv4.isEmpty() ? "IPv6" : "IPv4");
        ArrayNode list = slice.putArray("endpoints");
        for (String ip : ipv4.isEmpty() ? addresses : ipv4) {
            ObjectNode endpoint = list.addObject();
            endpoint.putArray("addresses").add(ip);
            endpoint.putObject("conditions").put("ready", true);
        }
        ports(slice, port);
        return slice;
    }

    private static void ports(ObjectNode parent, int port) {
        parent.putArray("ports")
                .addObject()
                .put("name", "https")
                .put("port", port)
                .put("protocol", "TCP");
    }
}
