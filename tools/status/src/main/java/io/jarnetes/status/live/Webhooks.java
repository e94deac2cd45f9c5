package io.jarnetes.status.live;

import io.jarnetes.base.Heap;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.Pages;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import io.jarnetes.net.dial.SocketDialer;
import io.jarnetes.status.Webhook;
import io.jarnetes.status.Webhook.Obstacle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists the admission and conversion webhooks, and looks whether their servers can answer. */
record Webhooks(Observer observer, Policy policy) {
    private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";
    private static final String MUTATING = GROUP + "mutatingwebhookconfigurations";
    private static final String MUTATING_BINDINGS = GROUP + "mutatingadmissionpolicybindings";
    private static final String VALIDATING = GROUP + "validatingwebhookconfigurations";

    static final List<String> PATHS =
            List.of(
                    MUTATING,
                    VALIDATING,
                    MUTATING_BINDINGS,
                    GROUP + "validatingadmissionpolicybindings");

    /**
     * A schema of 1 MB is a tree of about 8 MB, and the console runs this in the cluster's heap.
     */
    private static final int CRDS_PER_PAGE = Heap.pageSize(64 << 20, Pages.USUAL_SIZE);

    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private static final String ON_LOOPBACK =
            "(?i)https://(localhost|127\\.0\\.0\\.1):(\\d+)(/.*)?";

    List<Webhook> all() {
        List<Webhook> all = new ArrayList<>();
        for (String path : List.of(MUTATING, VALIDATING)) {
            String kind = path.substring(GROUP.length(), path.length() - 1);
            for (ObjectNode configuration : observer.get(path).items()) {
                for (JsonNode webhook : Trees.items(configuration, "webhooks")) {
                    String owner = Trees.name(configuration);
                    Optional<ObjectNode> simulated =
                            simulated(kind, owner, Trees.text(webhook, "name"));
                    boolean needed =
                            !Trees.text(webhook, "failurePolicy").equals("Ignore")
                                    && !Trees.items(webhook, "rules").isEmpty()
                                    && simulated
                                            .filter(each -> Trees.flag(each, "skipped"))
                                            .isEmpty();
                    all.add(check(kind, owner, webhook, needed));
                }
            }
        }
        return all;
    }

    /** The API server's entry for an admission webhook whose Pods are simulated. */
    Optional<ObjectNode> simulated(String kind, String owner, String name) {
        return observer.get(WebhookSkip.REPORT_PATH).items().stream()
                .filter(each ->
                        Trees.text(each, "kind").equals(kind)
                                && Trees.text(each, "configuration").equals(owner)
                                && Trees.text(each, "name").equals(name))
                .findFirst();
    }

    List<Webhook> ofCrds() {
        List<Webhook> all = new ArrayList<>();
        Observer.result(conversions())
                .forEach((crd, webhook) -> all.add(check("crd", crd, webhook, true)));
        return all;
    }

    /** The conversion webhooks that are in use, by the names of their CRDs. */
    CompletableFuture<Map<String, JsonNode>> conversions() {
        return observer.begin(
                "conversions",
                () -> {
                    Map<String, JsonNode> all = new LinkedHashMap<>();
                    new Pages(observer::getAgain, CRDS_PER_PAGE)
                            .forEach(CRDS, crd -> addConversion(crd, all));
                    return all;
                });
    }

    private static void addConversion(ObjectNode crd, Map<String, JsonNode> all) {
        Set<String> versions = new HashSet<>(Trees.texts(crd, "status", "storedVersions"));
        Trees.items(crd, "spec", "versions").stream()
                .filter(each -> Trees.flag(each, "served"))
                .forEach(each -> versions.add(Trees.text(each, "name")));
        JsonNode conversion = Trees.at(crd, "spec", "conversion");
        if (versions.size() > 1 && Trees.text(conversion, "strategy").equals("Webhook")) {
            all.put(Trees.name(crd), conversion.path("webhook"));
        }
    }

    private Webhook check(String kind, String owner, JsonNode tree, boolean needed) {
        String url = Trees.text(tree, "clientConfig", "url");
        String namespace = Trees.text(tree, "clientConfig", "service", "namespace");
        String service = Trees.text(tree, "clientConfig", "service", "name");
        String name = Trees.text(tree, "name");
        Obstacle obstacle = Obstacle.NONE;
        if (needed) {
            obstacle = url.isEmpty() ? checkService(namespace, service) : checkUrl(url);
            if (obstacle == Obstacle.NONE && simulated(kind, owner, name).isPresent()) {
                obstacle = Obstacle.SIMULATED;
            }
        }
        String target = url.isEmpty() ? namespace + "/" + service : url;
        return new Webhook(kind, owner, name, target, obstacle);
    }

    Obstacle checkService(String namespace, String name) {
        // The API server doesn't validate these names, so they may be illegal in a URL.
        if (!(namespace + name).matches("[a-z0-9-]+")) {
            return Obstacle.NO_SERVICE;
        }
        Backends backends = new Backends(observer, namespace, name);
        Answer service = backends.definition();
        if (service.code() == 404) {
            return Obstacle.NO_SERVICE;
        }
        Answer slices = backends.slices();
        boolean served =
                slices.items().stream()
                        .flatMap(slice -> Trees.items(slice, "endpoints").stream())
                        .anyMatch(endpoint ->
                                endpoint.path("conditions").path("ready").asBoolean(true));
        return served
                        || !slices.ok()
                        || Trees.text(service.json(), "spec", "type").equals("ExternalName")
                ? Obstacle.NONE
                : Obstacle.NO_ENDPOINTS;
    }

    /** Tests only loopback URLs. Other hosts may look different from the API server's network. */
    private Obstacle checkUrl(String url) {
        Matcher parts = Pattern.compile(ON_LOOPBACK).matcher(url);
        if (observer.elsewhere() || !parts.matches() || !policy.allowsCalls()) {
            return Obstacle.NONE;
        }
        try {
            SocketDialer.tcp(parts.group(1), Integer.parseInt(parts.group(2)), observer.limit())
                    .close();
            return Obstacle.NONE;
        } catch (IOException | IllegalArgumentException e) {
            return Obstacle.CLOSED_PORT;
        }
    }
}
