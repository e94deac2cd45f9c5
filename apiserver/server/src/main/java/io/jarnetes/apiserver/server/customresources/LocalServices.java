package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps an APIService for each version of a group of custom resources, as upstream does. One
 * without the label {@code automanaged=true} belongs to somebody else, and is left alone.
 *
 * <p>Threads: the informers of definitions and of APIServices, one at a time.
 */
final class LocalServices implements Informer.Sink, AutoCloseable {

    private static final String GROUP = "apiregistration.k8s.io";
    private static final String LABEL = "kube-aggregator.kubernetes.io/automanaged";

    /**
     * @param definition the name of one that has the version
     */
    private record Wanted(ObjectNode service, String definition) {}

    private final Registry registry;
    private final Supervisor supervisor;
    private final Log log;
    private Map<String, Wanted> wanted = Map.of();
    private volatile @Nullable Informer informer;
    private volatile boolean closed;

    LocalServices(Registry registry, Supervisor supervisor, Log log) {
        this.registry = registry;
        this.supervisor = supervisor;
        this.log = log;
    }

    private Store services() {
        return registry.store(GROUP, "apiservices");
    }

    /** Takes all served definitions. The first call begins to follow the APIServices. */
    synchronized void want(List<CustomDefinition> definitions) {
        Map<String, Wanted> before = wanted;
        wanted = new HashMap<>();
        for (CustomDefinition definition : definitions) {
            ApiGroup group = definition.apiGroup();
            for (ApiGroup.ApiVersion version : group.versions()) {
                String name = version.version() + "." + group.name();
                Wanted known = before.get(name);
                wanted.put(
                        name,
                        new Wanted(
                                known == null ? service(name, group, version) : known.service(),
                                definition.name("plural") + "." + group.name()));
            }
        }
        if (informer == null) {
            follow();
            return;
        }
        try {
            Stream.concat(before.keySet().stream(), wanted.keySet().stream())
                    .filter(name -> before.containsKey(name) != wanted.containsKey(name))
                    .forEach(name -> settle(name, services().find("", name).orElse(null)));
        } catch (ApiException e) {
            log.debug("can't write an APIService, so all are checked again", "err", e);
            follow();
        }
    }

    /** A new informer begins with all APIServices, and tries until they are right. */
    private void follow() {
        if (informer != null) {
            informer.close();
        }
        if (!closed) {
            // Not measured: the queue of this name is that of the aggregation.
            informer = Informer.start(services(), this, new Metrics(), supervisor, log);
        }
    }

    @Override
    public synchronized void replace(Map<String, ObjectNode> objects) {
        objects.forEach(this::settle);
        wanted.keySet().stream().filter(name -> !objects.containsKey(name)).forEach(this::remove);
    }

    /** One that isn't wanted may be another server's, for a definition that is on its way here. */
    @Override
    public synchronized void put(String name, ObjectNode found) {
        if (wanted.containsKey(name)) {
            settle(name, found);
        }
    }

    @Override
    public synchronized void remove(String name) {
        Wanted missed = wanted.get(name);
        // Its definition may have been deleted too, before the other informer has seen that.
        if (missed != null
                && registry.store("apiextensions.k8s.io", "customresourcedefinitions")
                        .find("", missed.definition())
                        .isPresent()) {
            settle(name, null);
        }
    }

    private void settle(String name, @Nullable ObjectNode found) {
        if (found != null && !Trees.text(found, "metadata", "labels", LABEL).equals("true")) {
            return;
        }
        Wanted want = wanted.get(name);
        RequestContext context = RequestContext.internal("");
        try {
            if (want == null) {
                if (found != null) {
                    DeleteOptions same = new DeleteOptions(null, null, Meta.uid(found), null, null);
                    services().delete(context, name, same, AdmissionHook.NONE);
                }
            } else if (found == null) {
                services().create(context, "", want.service().deepCopy(), AdmissionHook.NONE);
            } else if (!Trees.same(want.service().path("spec"), found.path("spec"))) {
                ObjectNode reset =
                        found.deepCopy().set("spec", want.service().path("spec").deepCopy());
                services().update(context, name, _ -> reset.deepCopy(), false, AdmissionHook.NONE);
            }
        } catch (ApiException e) {
            // After these, the informer delivers what somebody else has written.
            if (!e.is("AlreadyExists") && !e.is("NotFound") && !e.is("Conflict")) {
                throw e;
            }
        }
    }

    private static ObjectNode service(String name, ApiGroup group, ApiGroup.ApiVersion version) {
        ObjectNode service = Trees.object();
        service.put("kind", "APIService").put("apiVersion", GROUP + "/v1");
        service.putObject("metadata").put("name", name).putObject("labels").put(LABEL, "true");
        service.putObject("spec")
                .put("group", group.name())
                .put("version", version.version())
                .put("groupPriorityMinimum", group.priorityMinimum())
                .put("versionPriority", version.priority());
        return service;
    }

    @Override
    public void close() {
        closed = true;
        Informer running = informer;
        if (running != null) {
            running.close();
        }
    }
}
