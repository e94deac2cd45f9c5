package io.jarnetes.apiserver.server.admission.matching;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Compares requests with {@link Criteria}, as upstream's webhooks and policies do. */
@Singleton
public final class RequestMatcher {

    /** Each as {@code resource.group}. */
    public static final Set<String> REVIEWS =
            Set.of(
                    "selfsubjectreviews.authentication.k8s.io",
                    "tokenreviews.authentication.k8s.io",
                    "localsubjectaccessreviews.authorization.k8s.io",
                    "selfsubjectaccessreviews.authorization.k8s.io",
                    "selfsubjectrulesreviews.authorization.k8s.io",
                    "subjectaccessreviews.authorization.k8s.io");

    private static final String CONFIGURATION_GROUP = "admissionregistration.k8s.io";
    private static final Set<String> CONFIGURATIONS =
            Set.of(
                    "validatingwebhookconfigurations",
                    "mutatingwebhookconfigurations",
                    "validatingadmissionpolicies",
                    "validatingadmissionpolicybindings",
                    "mutatingadmissionpolicies",
                    "mutatingadmissionpolicybindings");

    private final Listers listers;
    private final ServedResources served;
    private final VersionConverter converter;
    private final TreeCodec codec;

    /**
     * @param served everything that is served now, custom resources included
     * @param converter between the versions of all of them
     */
    @Inject
    public RequestMatcher(
            Listers listers, ServedResources served, VersionConverter converter, TreeCodec codec) {
        this.listers = listers;
        this.served = served;
        this.converter = converter;
        this.codec = codec;
    }

    /**
     * Whether no webhook or policy is asked about a request. One that refuses everything would lock
     * everybody out if it saw reviews, and could not be removed if it saw its own configuration.
     */
    public static boolean isExempt(AdmissionAttributes request) {
        return REVIEWS.contains(request.resource() + "." + request.group())
                || (request.group().equals(CONFIGURATION_GROUP)
                        && CONFIGURATIONS.contains(request.resource()));
    }

    /**
     * How the request matches; empty if it doesn't.
     *
     * @throws ApiException when the request's namespace isn't there, and its labels matter
     */
    public Optional<Match> match(AdmissionAttributes request, Criteria criteria) {
        if (!matchesObject(request, criteria.objects())) {
            return Optional.empty();
        }
        if (find(request, criteria.excluded(), criteria.equivalent()).isPresent()) {
            return Optional.empty();
        }
        Optional<Match> match =
                criteria.rules().isEmpty() && criteria.anyResource()
                        ? Optional.of(own(request))
                        : find(request, criteria.rules(), criteria.equivalent());
        // Last, since it is the only one that may have to ask etcd, and that can fail.
        return match.filter(found -> matchesNamespace(request, criteria.namespaces()));
    }

    private Optional<Match> find(
            AdmissionAttributes request, List<ResourceRule> rules, boolean equivalent) {
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        Match own = own(request);
        for (ResourceRule rule : rules) {
            if (rule.matches(request, own.resource()) && rule.wantsName(request.name())) {
                return Optional.of(own);
            }
        }
        if (!equivalent) {
            return Optional.empty();
        }
        List<ResourceDefinition> others = equivalents(request);
        for (ResourceRule rule : rules) {
            for (ResourceDefinition other : others) {
                ResourceVersion resource = ResourceVersion.of(other);
                if (rule.matches(request, resource) && rule.wantsName(request.name())) {
                    GroupVersionKind kind = kind(other, request.subresource());
                    return Optional.of(new Match(resource, kind, own.requestKind()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<ResourceDefinition> definition(AdmissionAttributes request) {
        GroupVersion version = new GroupVersion(request.group(), request.version());
        return served.including(version, request.resource()).find(version, request.resource());
    }

    private Match own(AdmissionAttributes request) {
        GroupVersionKind kind =
                definition(request)
                        .map(definition -> kind(definition, request.subresource()))
                        .orElseGet(() ->
                                new GroupVersionKind(
                                        request.group(), request.version(), request.kind()));
        ResourceVersion resource =
                new ResourceVersion(request.group(), request.version(), request.resource());
        return new Match(resource, kind, kind);
    }

    /** The other resources that show the same stored objects. */
    private List<ResourceDefinition> equivalents(AdmissionAttributes request) {
        ResourceDefinition own = definition(request).orElse(null);
        if (own == null || !own.isStored()) {
            return List.of();
        }
        return served.including(own.groupVersion(), own.plural()).all().stream()
                .filter(each -> each.storagePrefix().equals(own.storagePrefix()))
                .filter(each -> !each.equals(own))
                .filter(each ->
                        request.subresource().isEmpty()
                                || each.subresource(request.subresource()).isPresent())
                .toList();
    }

    private static GroupVersionKind kind(ResourceDefinition definition, String subresource) {
        return definition
                .subresource(subresource)
                .map(Subresource::kind)
                .orElseGet(definition::gvk);
    }

    private static boolean matchesObject(AdmissionAttributes request, LabelSelector selector) {
        return selector.isEverything()

                // The options of a CONNECT have no metadata, which is not the same as no labels.
                || request.operation() != Operation.CONNECT && hasLabels(request.object(), selector)
                || hasLabels(request.oldObject(), selector);
    }

    private static boolean hasLabels(@Nullable ObjectNode object, LabelSelector selector) {
        return object != null && selector.matches(Trees.map(object, "metadata", "labels"));
    }

    private boolean matchesNamespace(AdmissionAttributes request, LabelSelector selector) {
        boolean namespaces = request.resource().equals("namespaces");
        if (selector.isEverything() || request.namespace().isEmpty() && !namespaces) {
            return true;
        }
        return selector.matches(namespaceLabels(request, namespaces));
    }

    /** A namespace that is being written has the labels that it is going to have. */
    private Map<String, String> namespaceLabels(AdmissionAttributes request, boolean namespaces) {
        boolean written =
                request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
        ObjectNode labelled = request.object();
        if (!namespaces || !request.subresource().isEmpty() || !written || labelled == null) {
            String name = request.namespace().isEmpty() ? request.name() : request.namespace();
            labelled =
                    namespace(name)
                            .orElseThrow(() ->
                                    ApiException.notFound(
                                            new GroupResource("", "namespaces"), name));
        }
        return Trees.map(labelled, "metadata", "labels");
    }

    /** A namespace, from etcd where the cache doesn't have it yet. */
    public Optional<ObjectNode> namespace(String name) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return listers.find("", "namespaces", "", name);
    }

    /** The request with its objects in the version that was matched. */
    public VersionedRequest versioned(AdmissionAttributes request, Match match) {
        ObjectNode object = converted(request.object(), match.kind());
        // Webhooks and policies see a built-in object as Go writes it, without empty lists and
        // maps.
        if (object != null && codec.hasProtobuf(GroupVersionKind.of(object))) {
            object = codec.canonical(object);
        }
        return new VersionedRequest(
                request, match, object, converted(request.oldObject(), match.kind()));
    }

    private @Nullable ObjectNode converted(@Nullable ObjectNode object, GroupVersionKind kind) {
        return object == null ? null : inVersion(object, kind);
    }

    /**
     * An object in another version. The options of a CONNECT, and whatever else has no versions,
     * stay as they are.
     *
     * @param object isn't changed, and may be returned
     */
    public ObjectNode inVersion(ObjectNode object, GroupVersionKind kind) {
        GroupVersionKind from = GroupVersionKind.of(object);
        boolean other = from.kind().equals(kind.kind()) && !from.equals(kind);
        return other ? converter.convert(object.deepCopy(), kind) : object;
    }

    /** Everything that is served now. */
    public ResourceTable served() {
        return served.all();
    }

    /**
     * Replaces the request's object by the one that a webhook or policy has changed.
     *
     * @param changed in any version; not used afterwards
     */
    public void replace(AdmissionAttributes request, ObjectNode changed) {
        ObjectNode object = request.object();
        if (object == null || object == changed) {
            return;
        }
        GroupVersionKind kind = GroupVersionKind.of(object);
        ObjectNode converted =
                GroupVersionKind.of(changed).equals(kind)
                        ? changed
                        : converter.convert(changed, kind);
        object.removeAll();
        object.setAll(converted);
    }
}
