package io.jarnetes.apiserver.server.admission;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The plugins that are on, in upstream's order. Immutable. */
public final class AdmissionChain {

    private final List<AdmissionPlugin> plugins;

    public AdmissionChain(List<AdmissionPlugin> plugins) {
        this.plugins = List.copyOf(plugins);
    }

    /** A chain that lets everything pass unchanged. */
    public static AdmissionChain empty() {
        return new AdmissionChain(List.of());
    }

    /** The same chain with one more plugin at its beginning. */
    public AdmissionChain after(AdmissionPlugin first) {
        return new AdmissionChain(Stream.concat(Stream.of(first), plugins.stream()).toList());
    }

    /** The same chain with one more plugin at its end. */
    public AdmissionChain then(AdmissionPlugin last) {
        return new AdmissionChain(Stream.concat(plugins.stream(), Stream.of(last)).toList());
    }

    /**
     * First half: before defaults of the changed object, validation and storage.
     *
     * @throws ApiException of the first plugin that refuses
     */
    public void mutate(AdmissionAttributes attributes) throws ApiException {
        JsonNode managed = Trees.find(attributes.object(), "metadata", "managedFields");
        Reinvocation rounds = new Reinvocation();
        mutate(attributes, rounds);
        if (rounds.begin()) {
            mutate(attributes, rounds);
            ManagedFieldsGuard.check(attributes, managed);
        }
    }

    private void mutate(AdmissionAttributes attributes, Reinvocation rounds) {
        for (AdmissionPlugin plugin : plugins) {
            if (plugin.handles(attributes.operation())) {
                plugin.mutate(attributes, rounds);
            }
        }
    }

    /**
     * Second half: after the registry's own validation, inside the guaranteed update, so that it
     * sees what is stored next.
     *
     * @throws ApiException of the first plugin that refuses
     */
    public void validate(AdmissionAttributes attributes) throws ApiException {
        for (AdmissionPlugin plugin : plugins) {
            if (plugin.handles(attributes.operation())) {
                plugin.validate(attributes);
            }
        }
    }

    /** Names in order, for the log. */
    public List<String> names() {
        return plugins.stream().map(AdmissionPlugin::name).toList();
    }
}
