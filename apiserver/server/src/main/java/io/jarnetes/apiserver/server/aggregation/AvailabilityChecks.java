package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.reviews.SimulatedServerException;
import io.jarnetes.apiserver.server.webhook.AnswerLimits;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks regularly whether the servers of APIServices respond, and writes the result as the
 * condition Available, in upstream's words.
 */
final class AvailabilityChecks implements AutoCloseable {

    private static final GroupResource SERVICES =
            new GroupResource("apiregistration.k8s.io", "apiservices");
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long WELL_MILLIS = 10_000;
    private static final long AWAY_MILLIS = 1_000;
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_URL_CHARACTERS = 2048;
    private static final UserInfo AGGREGATOR =
            new UserInfo("system:kube-aggregator", List.of(UserInfo.GROUP_MASTERS));

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private final Registry registry;
    private final Listers listers;
    private final Supplier<Map<GroupVersion, RemoteApi>> apis;
    private final GroupVersion fallback;
    private final InstantSource clock;
    private final Supervisor supervisor;
    private final Log log;
    private final Semaphore changes = new Semaphore(0);
    private final Map<GroupVersion, List<ResourceDefinition>> resources = new ConcurrentHashMap<>();
    private final Map<String, String> documents = new ConcurrentHashMap<>();
    private @Nullable Thread thread;

    AvailabilityChecks(
            Registry registry,
            Listers listers,
            Supplier<Map<GroupVersion, RemoteApi>> apis,
            GroupVersion fallback,
            InstantSource clock,
            Supervisor supervisor,
            Log log) {
        this.registry = registry;
        this.listers = listers;
        this.apis = apis;
        this.fallback = fallback;
        this.clock = clock;
        this.supervisor = supervisor;
        this.log = log;
    }

    /** The result of a check. */
    private record Finding(String status, String reason, String message) {

        static Finding bad(String reason, String message) {
            return new Finding("False", reason, Excerpt.of(message));
        }
    }

    private static final Finding PASSED = new Finding("True", "Passed", "all checks passed");

    private static final Finding LOCAL =
            new Finding("True", "Local", "Local APIServices are always available");

    /** Corrects the condition of an APIService that no longer names a Service. */
    void local(ObjectNode service) {
        if (!says(service, LOCAL)) {
            check(Trees.name(service), service.path("spec"), () -> LOCAL);
        }
    }

    /** The resources of a version, as its server last reported them. */
    List<ResourceDefinition> resources(GroupVersion version) {
        return resources.getOrDefault(version, List.of());
    }

    /** Asks for a check soon, because something has changed. The first call starts the thread. */
    synchronized void soon() {
        if (thread == null) {
            thread =
                    Thread.ofVirtual().name("apiservice-checks").start(supervisor.vital(this::run));
        }
        changes.release();
    }

    private void run() {
        try {
            while (true) {
                Map<GroupVersion, RemoteApi> now = apis.get();
                if (now.isEmpty()) {
                    changes.acquire();
                } else {
                    boolean well = now.values().stream().allMatch(RemoteApi::available);
                    if (!changes.tryAcquire(
                            well ? WELL_MILLIS : AWAY_MILLIS, TimeUnit.MILLISECONDS)) {
                        log.debug("checking all aggregated API servers again");
                    }
                }
                changes.drainPermits();
                forgetDeleted();
                apis.get().values().forEach(api -> check(api.name(), api.spec(), () -> find(api)));
            }
        } catch (InterruptedException e) {
            // Closed.
            return;
        }
    }

    private void forgetDeleted() {
        Set<GroupVersion> present = apis.get().keySet();
        resources.keySet().retainAll(present);
        documents
                .keySet()
                .retainAll(present.stream().map(each -> each.path().substring(1)).toList());
    }

    private void check(String name, JsonNode spec, Supplier<Finding> finding) {
        try {
            write(name, spec, finding.get());
        } catch (ApiException e) {
            log.debug(
                    "can't update the status of an APIService",
                    "name",
                    name,
                    "err",
                    e.getMessage());
        }
    }

    private Finding find(RemoteApi api) {
        String about = "service/" + api.serviceName() + " in " + GoQuote.of(api.serviceNamespace());
        ObjectNode service =
                listers.get("", "services", api.serviceNamespace(), api.serviceName()).orElse(null);
        if (service == null) {
            return Finding.bad("ServiceNotFound", about + " is not present");
        }
        if (Trees.text(service, "spec", "type").equals("ClusterIP")) {
            Finding problem = endpoints(api, service, about);
            if (problem != null) {
                return problem;
            }
        }
        return ask(api, service);
    }

    private @Nullable Finding endpoints(RemoteApi api, ObjectNode service, String about) {
        JsonNode port =
                Trees.items(service, "spec", "ports").stream()
                        .filter(each -> Trees.number(each, 0, "port") == api.port())
                        .findFirst()
                        .orElse(null);
        if (port == null) {
            return Finding.bad(
                    "ServicePortError", about + " is not listening on port " + api.port());
        }
        List<ObjectNode> slices =
                listers.list("discovery.k8s.io", "endpointslices", api.serviceNamespace()).stream()
                        .filter(slice ->
                                Trees.text(
                                                slice,
                                                "metadata",
                                                "labels",
                                                "kubernetes.io/service-name")
                                        .equals(api.serviceName()))
                        .toList();
        if (slices.isEmpty()) {
            return Finding.bad("EndpointsNotFound", "cannot find endpointslices for " + about);
        }
        String name = Trees.text(port, "name");
        boolean ready =
                slices.stream()
                        .anyMatch(slice ->
                                Trees.items(slice, "endpoints").stream()
                                                .anyMatch(each ->
                                                        each.path("conditions")
                                                                .path("ready")
                                                                .asBoolean(true))
                                        && Trees.items(slice, "ports").stream()
                                                .anyMatch(each ->
                                                        Trees.text(each, "name").equals(name)));
        return ready
                ? null
                : Finding.bad(
                        "MissingEndpoints",
                        "endpointslices for "
                                + about
                                + " have no addresses with port name "
                                + GoQuote.of(name));
    }

    /** Asks a server for the resources of its version, which every server has to list. */
    private Finding ask(RemoteApi api, ObjectNode service) {
        boolean external = Trees.text(service, "spec", "type").equals("ExternalName");
        String url =
                "https://"
                        + Trees.text(service, "spec", external ? "externalName" : "clusterIP")
                        + ":"
                        + api.port()
                        + api.path();
        try (RemoteResponse answer = get(api, api.path())) {
            if (answer.status() < 200 || answer.status() >= 300) {
                return Finding.bad(
                        "FailedDiscoveryCheck",
                        "failing or missing response from "
                                + url
                                + ": bad status from "
                                + url
                                + ": "
                                + answer.status());
            }
            resources.put(
                    api.version(),
                    RemoteResources.read(
                            api.version(), AnswerLimits.checked(answer.read(MAX_BYTES))));
            openApi(api);
            return PASSED;
        } catch (IOException e) {
            if (e instanceof SimulatedServerException simulated && simulated.isReady()) {
                // The API counts as available, because no namespace can be deleted while any API is
                // unavailable.
                resources.put(api.version(), List.of());
                boolean replaced = api.version().equals(fallback);
                return new Finding(
                        "True",
                        RemoteApi.SIMULATED,
                        e.getMessage() + (replaced ? "" : ", so this API has no resources"));
            }
            return Finding.bad(
                    "FailedDiscoveryCheck",
                    "failing or missing response from "
                            + url
                            + ": Get "
                            + GoQuote.of(url)
                            + ": "
                            + e.getMessage());
        }
    }

    /**
     * Finds out where the server has the OpenAPI document of its version. A server without one is
     * healthy, too.
     */
    private void openApi(RemoteApi api) {
        String path = api.path().substring(1);
        String url = "";
        try (RemoteResponse answer = get(api, "/openapi/v3")) {
            if (answer.status() == 200) {
                JsonNode index = MAPPER.readTree(AnswerLimits.checked(answer.read(MAX_BYTES)));
                url = Trees.text(index, "paths", path, "serverRelativeURL");
            }
        } catch (IOException | JacksonException e) {
            log.debug(
                    "can't read the OpenAPI document of an APIService",
                    "name",
                    api.name(),
                    "err",
                    e.getMessage());
        }
        if (url.isEmpty() || url.length() > MAX_URL_CHARACTERS) {
            documents.remove(path);
        } else {
            documents.put(path, url);
        }
    }

    private static RemoteResponse get(RemoteApi api, String path) throws IOException {
        List<Map.Entry<String, String>> headers = new ArrayList<>(FrontProxy.headers(AGGREGATOR));
        headers.add(Map.entry("Accept", "application/json"));
        return api.server()
                .send(new RemoteRequest("GET", path, headers, new byte[0], true), PATIENCE);
    }

    /** OpenAPI documents of other servers: path and URL, as the index has them. */
    Map<String, String> documents() {
        return documents;
    }

    /** A finding is dropped if the APIService has been changed during its check. */
    private void write(String name, JsonNode spec, Finding finding) {
        ObjectNode present =
                listers.get(SERVICES.group(), SERVICES.resource(), "", name).orElse(null);
        if (present == null || says(present, finding)) {
            return;
        }
        registry.find(SERVICES, "status")
                .orElseThrow(() -> new IllegalStateException("APIServices have a status"))
                .update(
                        RequestContext.internal(""),
                        name,
                        current ->
                                Objects.requireNonNull(current).path("spec").equals(spec)
                                        ? noted(current, finding)
                                        : current,
                        false,
                        AdmissionHook.NONE);
    }

    private static boolean says(ObjectNode service, Finding finding) {
        return Trees.items(service, "status", "conditions").stream()
                .anyMatch(each ->
                        Trees.text(each, "type").equals("Available")
                                && Trees.text(each, "status").equals(finding.status)
                                && Trees.text(each, "reason").equals(finding.reason)
                                && Trees.text(each, "message").equals(finding.message));
    }

    private ObjectNode noted(ObjectNode service, Finding finding) {
        ArrayNode conditions = Trees.children(Trees.child(service, "status"), "conditions");
        ObjectNode condition = null;
        for (JsonNode each : conditions) {
            if (Trees.text(each, "type").equals("Available")) {
                condition = (ObjectNode) each;
            }
        }
        if (condition == null) {
            condition = conditions.addObject().put("type", "Available");
        }
        if (!Trees.text(condition, "status").equals(finding.status)) {
            condition.put(
                    "lastTransitionTime",
                    clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        }
        condition
                .put("status", finding.status)
                .put("reason", finding.reason)
                .put("message", finding.message);
        return service;
    }

    @Override
    public synchronized void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
