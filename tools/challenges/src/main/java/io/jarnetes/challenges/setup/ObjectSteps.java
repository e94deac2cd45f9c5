package io.jarnetes.challenges.setup;

import io.jarnetes.apiserver.json.patch.MergePatch;
import io.jarnetes.apiserver.json.patch.PatchException;
import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.challenges.goals.Check;
import io.jarnetes.challenges.goals.Checks;
import io.jarnetes.challenges.goals.Kinds;
import io.jarnetes.challenges.goals.ObjectRef;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses the steps that call the API server. They leave the traces that kubectl would. */
record ObjectSteps(Folder folder) {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String CONTROLLERS = "kube-controller-manager";

    /** Longer than the 50 s after which a stopped node counts as lost. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(70);

    Map<String, Function<Entry, Step>> parsers() {
        return Map.of(
                "apply",
                this::apply,
                "patch",
                ObjectSteps::patch,
                "delete",
                ObjectSteps::delete,
                "wait",
                this::await);
    }

    private Step apply(Entry entry) {
        List<Entry> manifests = folder.manifests(entry);
        return run -> {
            for (Entry manifest : manifests) {
                run.waits().requireNotStopped();
                try {
                    apply(run, manifest.manifest());
                } catch (ApiException | UserException e) {
                    throw manifest.mistake(Sentence.of(e));
                }
            }
        };
    }

    private static void apply(SetupRun run, ObjectNode object) {
        Resource resource = run.call(api -> Kinds.require(Kinds.nameOf(object), api));
        String namespace = Trees.namespace(object).isEmpty() ? "default" : Trees.namespace(object);
        String path = resource.path(namespace, Trees.name(object));
        // Without the annotation, the student's `kubectl apply` would warn, and remove no fields.
        setLastApplied(object, object);
        ObjectNode stored =
                run.call(api ->
                                api.patch(
                                        path
                                                + "?fieldManager=kubectl&force=true&fieldValidation=Strict",
                                        ApiClient.Patch.APPLY,
                                        object))
                        .tree();
        run.baseline().applied(stored);
        awaitController(run, path, stored);
        awaitEffect(run, path);
    }

    private static void setLastApplied(ObjectNode object, ObjectNode manifest) {
        String text = manifest + "\n";
        Trees.child(Trees.child(object, "metadata"), "annotations").put(LAST_APPLIED, text);
    }

    private static Step patch(Entry entry) {
        ObjectRef object = ObjectRef.parse(entry.keys("object", "namespace", "merge"));
        ObjectNode merge = entry.get("merge").object();
        if (merge.has("status")) {
            throw entry.get("merge")
                    .mistake("patch can't change status, which the controllers write");
        }
        return run -> {
            String path = run.call(api -> object.path(Kinds.require(object.kind(), api)));
            ObjectNode patch = withLastApplied(merge, get(run, path));
            ObjectNode stored =
                    run.call(api ->
                                    api.patch(
                                            path
                                                    + "?fieldManager=kubectl-patch&fieldValidation=Strict",
                                            ApiClient.Patch.MERGE,
                                            patch))
                            .tree();
            awaitController(run, path, stored);
            awaitEffect(run, path);
        };
    }

    /** Patches the annotation too, because it would show the student the old value. */
    private static ObjectNode withLastApplied(ObjectNode merge, ObjectNode stored) {
        ObjectNode patch = merge.deepCopy();
        String last = Trees.text(stored, "metadata", "annotations", LAST_APPLIED);
        JsonNode annotations = merge.at("/metadata/annotations");
        if (!last.isEmpty() && !annotations.isNull() && !annotations.has(LAST_APPLIED)) {
            try {
                setLastApplied(patch, MergePatch.apply(Json.parse(last), merge));
            } catch (PatchException e) {
                throw new UserException(Sentence.of(e), e);
            }
        }
        return patch;
    }

    private static Step delete(Entry entry) {
        ObjectRef object = ObjectRef.parse(entry.keys("object", "namespace"));
        return run -> {
            String path = run.call(api -> object.path(Kinds.require(object.kind(), api)));
            var _ = run.call(api -> api.delete(path, Json.of("propagationPolicy", "Background")));
            awaitEffect(run, path);
        };
    }

    private Step await(Entry entry) {
        Check check = Checks.parse(entry, folder);
        return run ->
                run.waits()
                        .until(
                                WAIT_LIMIT,
                                () ->
                                        Checks.whyNot(check, run.stage().dir(), run.baseline())
                                                .map(Text::english));
    }

    private static ObjectNode get(SetupRun run, String path) {
        return run.call(api -> api.get(path));
    }

    /** A CRD and a quota have no effect until their status is written. */
    private static void awaitController(SetupRun run, String path, ObjectNode stored) {
        String kind = Trees.text(stored, "kind");
        if (kind.equals("CustomResourceDefinition")) {
            run.waits()
                    .ifPossible(() ->
                            Trees.items(get(run, path), "status", "conditions").stream()
                                    .anyMatch(each ->
                                            Trees.text(each, "type").equals("Established")
                                                    && Trees.text(each, "status").equals("True")));
        } else if (kind.equals("ResourceQuota") && run.stage().is(CONTROLLERS, State.RUNNING)) {
            run.waits()
                    .ifPossible(() ->
                            get(run, path).at("/status/hard").equals(stored.at("/spec/hard")));
        }
    }

    private static void awaitEffect(SetupRun run, String path) {
        if (path.matches(
                "/apis/(rbac|admissionregistration|apiextensions|apiregistration|flowcontrol)\\..*")) {
            run.stage().apiserver().ifPresent(KubeApiserver::catchUp);
        }
        run.awaitInformers();
        for (String name : LeaderLease.COMPONENTS) {
            // Without a restart, a leader notices the changed Lease only at its next renewal.
            if (path.equals(LeaderLease.path(name)) && run.stage().is(name, State.RUNNING)) {
                run.restart(List.of(name));
            }
        }
    }
}
