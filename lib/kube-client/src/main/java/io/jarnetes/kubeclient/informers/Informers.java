package io.jarnetes.kubeclient.informers;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One informer for each resource, shared by all users in a program, and started when it is first
 * requested.
 */
public final class Informers implements AutoCloseable {

    private final ApiClient client;
    private final Log log;
    private final Supervisor supervisor;
    private final Map<Resource, Informer> informers = new LinkedHashMap<>();
    private final Map<Resource, Informer> metadata = new LinkedHashMap<>();
    private final Map<String, Informer> named = new LinkedHashMap<>();
    private final PartTable parts = new PartTable();
    private final MetadataMemory memory = new MetadataMemory(Reflector.MAX_METADATA_BYTES);
    private boolean closed;

    /**
     * @param supervisor ends the program if an informer can't go on
     */
    public Informers(ApiClient client, Log log, Supervisor supervisor) {
        this.client = client;
        this.log = log;
        this.supervisor = supervisor;
    }

    /**
     * @throws StoppedException after {@link #close}
     */
    public synchronized Informer of(Resource resource) {
        if (closed) {
            throw new StoppedException();
        }
        return informers.computeIfAbsent(
                resource,
                r -> new Informer(client, r, r.path(), "", parts, log, supervisor).start());
    }

    /**
     * An informer of the objects with this name, in all namespaces.
     *
     * @throws StoppedException after {@link #close}
     */
    public synchronized Informer named(Resource resource, String name) {
        if (closed) {
            throw new StoppedException();
        }
        String path = resource.path();
        String query = "fieldSelector=metadata.name%3D" + name;
        return named.computeIfAbsent(
                path + "?" + query,
                _ -> new Informer(client, resource, path, query, parts, log, supervisor).start());
    }

    /**
     * Asks the API server whether it has a resource that its flags can turn off. This avoids
     * starting an informer that would retry for ever.
     */
    public boolean isServed(Resource resource) {
        try {
            client.get(resource.path() + "?limit=1");
            return true;
        } catch (ApiException e) {
            if (e.notFound()) {
                return false;
            }
            throw e;
        }
    }

    /**
     * An informer whose objects may have only their metadata. If nobody reads whole objects of this
     * resource yet, only metadata is fetched.
     *
     * @throws StoppedException after {@link #close}
     */
    public synchronized Informer ofMetadata(Resource resource) {
        if (closed) {
            throw new StoppedException();
        }
        Informer whole = informers.get(resource);
        return whole != null
                ? whole
                : metadata.computeIfAbsent(
                        resource,
                        r ->
                                Informer.ofMetadata(
                                                client, r, r.path(), memory, parts, log, supervisor)
                                        .start());
    }

    /** The informers of whole objects that were requested so far. */
    public synchronized List<Informer> all() {
        return Stream.concat(informers.values().stream(), named.values().stream()).toList();
    }

    /** Waits for the first lists of {@link #all} informers. */
    public void awaitSynced() {
        all().forEach(Informer::awaitSynced);
    }

    /** Ends the informers of a resource that is no longer served. */
    public synchronized void forget(Resource resource) {
        for (Map<Resource, Informer> each : List.of(informers, metadata)) {
            Informer informer = each.remove(resource);
            if (informer != null) {
                informer.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        all().forEach(Informer::close);
        named.clear();
        informers.clear();
        metadata.values().forEach(Informer::close);
        metadata.clear();
    }
}
