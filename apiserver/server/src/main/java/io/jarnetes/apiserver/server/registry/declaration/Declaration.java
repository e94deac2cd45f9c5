package io.jarnetes.apiserver.server.registry.declaration;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.apiserver.server.registry.generic.DisabledFields;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.generic.KindTraits;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.generic.MetadataRules;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything that sets a stored built-in kind apart, beyond its schema and its line in {@code
 * resources.txt}. A kind states only where it differs from the defaults of {@link Builder}.
 *
 * @param statusKeeps the metadata that a write to {@code status} can't change
 * @param notOwned by subresource, the fields that a write can't change, and so never owns in
 *     managedFields; the empty name is the object itself
 * @param expires whether objects are removed after {@code --event-ttl}
 * @param validated false if the kind accepts any object that fits its schema
 * @param subresources those beyond {@code status} and {@code scale}, by name
 * @param guards each is put before the object and its status
 */
public record Declaration(
        GroupResource resource,
        KindTraits traits,
        FieldLabels selectors,
        List<String> statusKeeps,
        Map<String, List<String>> notOwned,
        boolean expires,
        boolean validated,
        Function<Dependencies, Strategy> strategy,
        Map<String, BiFunction<GenericStore, Dependencies, Store>> subresources,
        List<Function<Registry, WriteGuard>> guards) {

    /** Begins the declaration of a resource; the core group's name is empty. */
    public static Builder of(String group, String plural) {
        return new Builder(new GroupResource(group, plural));
    }

    /** Collects a kind's traits. {@link #strategy} or {@link #notValidated} ends it. */
    public static final class Builder {

        private final GroupResource resource;
        private final List<String> disabled = new ArrayList<>();
        private final Map<String, List<String>> notOwned = new HashMap<>();
        private final Map<String, BiFunction<GenericStore, Dependencies, Store>> subresources =
                new HashMap<>();
        private final List<Function<Registry, WriteGuard>> guards = new ArrayList<>();
        private NameRule name = NameRule.SUBDOMAIN;
        private NameRule prefix = NameRule.SUBDOMAIN;
        private Generation generation = Generation.NONE;
        private Dependents dependents = Dependents.DELETED;
        private FieldLabels selectors = FieldLabels.METADATA;
        private List<String> statusKeeps = List.of();
        private boolean prefixInUpdates;
        private boolean anyFinalizer;
        private boolean createOnUpdate;
        private boolean conditionalUpdate;
        private boolean returnsDeleted;
        private boolean lenientBeforeV1;
        private boolean statusAtCreation;
        private boolean refusesStoredErrors;
        private boolean disabledCountAsChanges;
        private boolean expires;

        private Builder(GroupResource resource) {
            this.resource = resource;
        }

        /** The rule for names and for {@code generateName}; by default, a DNS subdomain. */
        public Builder names(NameRule rule) {
            name = rule;
            return prefix(rule);
        }

        /** Another rule for {@code generateName} than for names. */
        public Builder prefix(NameRule rule) {
            prefix = rule;
            return this;
        }

        /** An update's {@code generateName} must follow the rule too. */
        public Builder prefixInUpdates() {
            prefixInUpdates = true;
            return this;
        }

        /** A finalizer needs no domain. */
        public Builder anyFinalizer() {
            anyFinalizer = true;
            return this;
        }

        /** Which changes raise {@code metadata.generation}; by default, there is none. */
        public Builder generation(Generation changes) {
            generation = changes;
            return this;
        }

        /** A PUT of a missing object creates it. */
        public Builder createOnUpdate() {
            createOnUpdate = true;
            return this;
        }

        /** A PUT needs a resourceVersion. */
        public Builder conditionalUpdate() {
            conditionalUpdate = true;
            return this;
        }

        /** A delete returns the object instead of a Status. */
        public Builder returnsDeleted() {
            returnsDeleted = true;
            return this;
        }

        /**
         * In alpha and beta versions, a PUT needs no resourceVersion and a delete returns the
         * object.
         */
        public Builder lenientBeforeV1() {
            lenientBeforeV1 = true;
            return this;
        }

        /** What a delete does with the owned objects; by default, they are deleted too. */
        public Builder dependents(Dependents policy) {
            dependents = policy;
            return this;
        }

        /** A new object keeps the status that the client sent. */
        public Builder statusAtCreation() {
            statusAtCreation = true;
            return this;
        }

        /** An update is also refused for the errors that the stored object already has. */
        public Builder refusesStoredErrors() {
            refusesStoredErrors = true;
            return this;
        }

        /** Objects are removed after {@code --event-ttl}. */
        public Builder expires() {
            expires = true;
            return this;
        }

        /** Fields that are dropped, written as {@link DisabledFields} explains. */
        public Builder disabled(String... paths) {
            disabled.addAll(List.of(paths));
            return this;
        }

        /** A disabled field that a client sends raises the generation, though it is dropped. */
        public Builder disabledCountAsChanges() {
            disabledCountAsChanges = true;
            return this;
        }

        /** Where the kind has a PodSpec, so that the disabled fields of Pods are dropped there. */
        public Builder podSpec(String path) {
            disabled.addAll(DisabledFields.inPodSpec(path));
            return this;
        }

        /** The fields for field selectors, beyond the name and the namespace. */
        public Builder selectors(FieldLabels fields) {
            selectors = fields;
            return this;
        }

        /**
         * The metadata that a write to {@code status} can't change, such as {@code
         * metadata.labels}. {@code metadata} is all that users write. By default, it can change
         * all.
         */
        public Builder statusKeeps(String... paths) {
            statusKeeps = List.of(paths);
            return this;
        }

        /**
         * The fields that a write to a subresource never owns. By default, a write to the object
         * doesn't own the status, and one to the status owns neither the spec nor what it keeps.
         */
        public Builder notOwned(String subresource, String... paths) {
            notOwned.put(subresource, List.of(paths));
            return this;
        }

        /** A subresource other than {@code status} and {@code scale}, which need no code. */
        public Builder subresource(
                String subresource, BiFunction<GenericStore, Dependencies, Store> store) {
            subresources.put(subresource, store);
            return this;
        }

        /** A check of writes that needs other objects. */
        public Builder guard(Function<Registry, WriteGuard> guard) {
            guards.add(guard);
            return this;
        }

        public Declaration strategy(Function<Dependencies, Strategy> strategy) {
            return build(true, strategy);
        }

        /** Only for alpha kinds. A server that serves one warns about it when it starts. */
        public Declaration notValidated() {
            return build(false, _ -> _ -> {});
        }

        private Declaration build(boolean validated, Function<Dependencies, Strategy> strategy) {
            notOwned.putIfAbsent("", List.of("status"));
            notOwned.putIfAbsent(
                    "status", Stream.concat(Stream.of("spec"), statusKeeps.stream()).toList());
            KindTraits traits =
                    new KindTraits(
                            new MetadataRules(name, prefix, prefixInUpdates, anyFinalizer),
                            generation,
                            createOnUpdate,
                            !conditionalUpdate,
                            returnsDeleted,
                            lenientBeforeV1,
                            statusAtCreation,
                            dependents,
                            !refusesStoredErrors,
                            new DisabledFields(disabled, disabledCountAsChanges));
            return new Declaration(
                    resource,
                    traits,
                    selectors,
                    statusKeeps,
                    Map.copyOf(notOwned),
                    expires,
                    validated,
                    strategy,
                    Map.copyOf(subresources),
                    List.copyOf(guards));
        }
    }
}
