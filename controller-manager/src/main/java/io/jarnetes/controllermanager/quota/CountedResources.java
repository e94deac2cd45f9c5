package io.jarnetes.controllermanager.quota;

import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.quota.QuotaUsage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;

/** The informers of the resources that quotas limit. Each is started when a quota needs it. */
final class CountedResources {

    private final Discovery discovery;
    private final Informers informers;
    private final Function<QuotaUsage, Informer.Handler> handlers;

    /** By plural and group; an empty value for a resource that isn't served. */
    private final Map<String, Optional<Informer>> followed = new HashMap<>();

    /** Weak, because the garbage collector ends the informers of resources that are gone. */
    private final Set<Informer> handled = Collections.newSetFromMap(new WeakHashMap<>());

    CountedResources(
            Discovery discovery,
            Informers informers,
            Function<QuotaUsage, Informer.Handler> handlers) {
        this.discovery = discovery;
        this.informers = informers;
        this.handlers = handlers;
    }

    /** The informers of those resources that are served; they may not be synced yet. */
    synchronized Map<String, Informer> of(Set<String> names) {
        if (!followed.keySet().containsAll(names)) {
            discover(names.stream().filter(name -> !followed.containsKey(name)).toList());
        }
        Map<String, Informer> found = new HashMap<>();
        names.forEach(name ->
                followed.getOrDefault(name, Optional.empty())
                        .ifPresent(informer -> found.put(name, informer)));
        return found;
    }

    /**
     * Looks for resources that have come or gone, as custom ones do.
     *
     * @param names all that quotas limit now
     * @return whether there were any
     */
    synchronized boolean refresh(Set<String> names) {
        followed.keySet().retainAll(names);
        Map<String, Optional<Informer>> before = Map.copyOf(followed);
        if (!before.isEmpty()) {
            discover(before.keySet());
        }
        return !followed.equals(before);
    }

    private void discover(Collection<String> names) {
        List<Resource> served =
                discovery.all().preferred().stream()
                        .filter(each -> each.can("list", "watch", "delete"))
                        .map(Discovery.Served::resource)
                        .filter(Resource::namespaced)
                        .toList();
        for (String name : names) {
            followed.put(
                    name,
                    served.stream()
                            .filter(each -> each.groupResource().equals(name))
                            .findFirst()
                            .map(this::follow));
        }
    }

    private Informer follow(Resource resource) {
        QuotaUsage usage = QuotaUsage.of(resource.groupResource());
        Informer informer =
                usage.readsContent() ? informers.of(resource) : informers.ofMetadata(resource);
        return handled.add(informer) ? informer.handle(handlers.apply(usage)) : informer;
    }
}
