package io.jarnetes.controllermanager.resourceclaim;

import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a pod's claims from their templates, and names them in its status. The pod owns them, so
 * they are deleted with it at the latest.
 */
final class GeneratedClaims {

    static final String ACCOUNT = "resource-claim-controller";
    private static final String NAME_IN_POD = "resource.kubernetes.io/pod-claim-name";
    private static final int MAX_PREFIX_LENGTH = 57;

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer claims;
    private final Informer templates;

    /** The names of the claims that were created last, by pod key and name within the pod. */
    private final Map<String, Map<String, String>> created = new HashMap<>();

    GeneratedClaims(ControllerContext context, Informer claims, Informer templates) {
        this.client = context.client(ACCOUNT);
        this.events = context.events("resource_claim", ACCOUNT);
        this.claims = claims;
        this.templates = templates;
    }

    void reconcile(Pod pod) {
        ObjectNode next = pod.copy();
        for (PodResourceClaim wanted : pod.resourceClaims()) {
            if (wanted.templateName().isEmpty() || !wanted.needed()) {
                continue;
            }
            Optional<KubeObject> own =
                    claims.get(pod.namespace(), wanted.claimName())
                            .filter(claim -> claim.controlledBy(pod.uid()));
            if (own.isEmpty() && pod.active()) {
                find(wanted)
                        .or(() -> create(wanted))
                        .map(KubeObject::name)
                        .filter(name -> !name.equals(wanted.claimName()))
                        .ifPresent(name -> note(next, wanted.name(), name));
            }
        }
        if (!next.equals(pod.tree())) {
            client.update(Resource.PODS, next, "status");
        }
    }

    void forget(String podKey) {
        created.remove(podKey);
    }

    private static void note(ObjectNode pod, String name, String claim) {
        Trees.children(Trees.child(pod, "status"), "resourceClaimStatuses")
                .removeIf(each -> Trees.text(each, "name").equals(name))
                .add(Json.of("name", name, "resourceClaimName", claim));
    }

    private Optional<KubeObject> find(PodResourceClaim wanted) {
        return claims.byIndex(ResourceClaimController.BY_POD, wanted.pod().uid()).stream()
                .filter(claim -> claim.controlledBy(wanted.pod().uid()))
                .filter(claim -> claim.namespace().equals(wanted.pod().namespace()))
                .filter(claim -> claim.annotation(NAME_IN_POD).equals(wanted.name()))
                .findFirst()
                .or(() -> justCreated(wanted));
    }

    /** Asks the server, because the informer may not have the claim yet. */
    private Optional<KubeObject> justCreated(PodResourceClaim wanted) {
        return Optional.ofNullable(created.get(wanted.pod().key()))
                .map(names -> names.get(wanted.name()))
                .flatMap(name ->
                        client.find(Resource.RESOURCE_CLAIMS, wanted.pod().namespace(), name))
                .filter(claim -> claim.controlledBy(wanted.pod().uid()));
    }

    private Optional<KubeObject> create(PodResourceClaim wanted) {
        String namespace = wanted.pod().namespace();
        KubeObject template = templates.get(namespace, wanted.templateName()).orElse(null);
        if (template == null) {
            failed(
                    wanted,
                    "resource claim template \"%1$s\": resourceclaimtemplate.resource.k8s.io \"%1$s\" not found"
                            .formatted(wanted.templateName()));
            return Optional.empty();
        }
        try {
            KubeObject claim =
                    client.create(Resource.RESOURCE_CLAIMS, namespace, claim(wanted, template));
            created.computeIfAbsent(wanted.pod().key(), _ -> new HashMap<>())
                    .put(wanted.name(), claim.name());
            return Optional.of(claim);
        } catch (ApiException e) {
            if (e.namespaceTerminating()) {
                return Optional.empty();
            }
            failed(wanted, "create ResourceClaim : " + e.getMessage());
            throw e;
        }
    }

    private void failed(PodResourceClaim wanted, String why) {
        events.warning(
                wanted.pod(),
                "FailedResourceClaimCreation",
                "PodResourceClaim " + wanted.name() + ": " + why);
    }

    private static ObjectNode claim(PodResourceClaim wanted, KubeObject template) {
        ObjectNode claim = Trees.child(template.copy(), "spec");
        ObjectNode metadata = Trees.child(claim, "metadata").retain("labels", "annotations");
        metadata.put("generateName", prefix(wanted.pod().name(), wanted.name()));
        Trees.child(metadata, "annotations").put(NAME_IN_POD, wanted.name());
        ObjectNode owner = Json.of("apiVersion", "v1", "kind", "Pod", "controller", true);
        owner.put("name", wanted.pod().name()).put("uid", wanted.pod().uid());
        metadata.putArray("ownerReferences").add(owner);
        return claim;
    }

    /** Shortens both names by the same share, so that each stays recognisable. */
    private static String prefix(String pod, String claim) {
        String whole = pod + "-" + claim + "-";
        if (whole.length() <= MAX_PREFIX_LENGTH) {
            return whole;
        }
        String start =
                pod.substring(0, Math.max(1, pod.length() * MAX_PREFIX_LENGTH / whole.length()));
        String end = claim.substring(0, claim.length() * MAX_PREFIX_LENGTH / whole.length());
        // In a name, a dot can't be followed by a hyphen.
        return (start + "-" + end).replace(".-", "-");
    }
}
