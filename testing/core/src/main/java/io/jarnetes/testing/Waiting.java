package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Waits for objects by watching them. They are read without the caller's model class, which may
 * lack the conditions, or make up a status.
 */
final class Waiting {

    private static final String ADVICE = "To use your own rule, call awaitReady(item, predicate).";

    private final KubernetesClient client;
    private final KubernetesSerialization json;
    private final Tree asked;
    private final Resource<GenericKubernetesResource> resource;
    private final Controllers controllers;
    private final Duration limit;
    private final long start = System.nanoTime();

    private Waiting(
            KubernetesClient client, Controllers controllers, HasMetadata item, Duration limit) {
        Objects.requireNonNull(
                item,
                "the object to wait for is null, which get() returns if it doesn't exist; pass an"
                        + " object with its name and namespace");
        this.controllers = controllers;
        this.limit = limit;
        this.client = client;
        this.json = client.getKubernetesSerialization();
        GenericKubernetesResource generic = new GenericKubernetesResource();
        generic.setApiVersion(item.getApiVersion());
        generic.setKind(item.getKind());
        generic.setMetadata(item.getMetadata());
        this.asked = Tree.of(json, generic);
        this.resource =
                item instanceof GenericKubernetesResource
                        ? client.resource(generic)
                        : client.genericKubernetesResources(
                                        ResourceDefinitionContext.fromResourceType(item.getClass()))
                                .resource(generic);
    }

    /** Waits for the object with this name, which may be a replacement of the given one. */
    static <T extends HasMetadata> T awaitReady(
            KubernetesClient client, Controllers controllers, T item, Duration limit) {
        Waiting waiting = new Waiting(client, controllers, item, limit);
        return waiting.typed(waiting.ready(item), item);
    }

    /** Waits until the object with this name passes the caller's own rule. */
    static <T extends HasMetadata> T awaitReady(
            KubernetesClient client,
            Controllers controllers,
            T item,
            Predicate<? super T> ready,
            Duration limit) {
        Waiting waiting = new Waiting(client, controllers, item, limit);
        AtomicReference<String> verdict = new AtomicReference<>("");
        Predicate<Tree> passes =
                now -> {
                    verdict.set("It needs to pass your predicate.");
                    try {
                        return ReadyCheck.isAlive(now) && ready.test(waiting.typed(now, item));
                    } catch (NullPointerException e) {
                        // Nearly every rule reads status fields, which the operator may not have
                        // written yet.
                        verdict.set("Your predicate threw " + e);
                        return false;
                    }
                };
        Function<Tree, String> message = now -> waiting.notReady(now) + "\n  " + verdict.get();
        // With reads only, the rule runs on the caller's thread, and sees all fields.
        return waiting.typed(waiting.await(passes, true, message), item);
    }

    @SuppressWarnings("unchecked") // the class of a T
    private <T extends HasMetadata> T typed(Tree object, T model) {
        return (T) json.convertValue(object.map(), model.getClass());
    }

    private Tree ready(HasMetadata item) {
        Tree definition = definition(item);
        if (!definition.has()) {
            return readyBuiltIn();
        }
        CustomReadyCheck check =
                new CustomReadyCheck(definition, item instanceof GenericKubernetesResource);
        if (check.dropsStatus()) {
            throw new AssertionError(
                    asked.title()
                            + " isn't ready, and never will be: its CRD's schema drops every status"
                            + " field. Add the fields, or x-kubernetes-preserve-unknown-fields: true");
        }
        // Fabric8 passes every watch event through the class that is registered for its kind.
        boolean lossy =
                json.getRegisteredKubernetesResource(item.getApiVersion(), item.getKind()) != null;
        return await(
                check::isReady,
                lossy,
                now -> notReady(now) + "\n  It needs " + check.awaited(now) + ". " + ADVICE);
    }

    private Tree readyBuiltIn() {
        Predicate<Tree> ready = now -> ReadyCheck.isReady(now, controllers);
        Tree found = await(ready.or(ReadyCheck::hasEndedForGood), false, this::notReady);
        if (!ready.test(found)) {
            throw new AssertionError(
                    "%s has %s, so it will never be ready: %s"
                            .formatted(
                                    asked.title(),
                                    found.text("status", "phase").equals("Succeeded")
                                            ? "ended"
                                            : "failed",
                                    Report.onObject(client, controllers, found)));
        }
        LastWrites writes = new LastWrites(client, controllers);
        if (writes.areOver(found)) {
            return found;
        }
        // A preStop hook may outlast the limit. The rollout is complete all the same.
        return readUntil(
                ready.and(writes::areOver),
                true,
                last -> {
                    if (!ready.test(last)) {
                        throw new AssertionError(notReady(last));
                    }
                    return last;
                });
    }

    private String notReady(Tree now) {
        return timeOut("isn't ready", now)
                + (!now.has() && asked.namespace().isEmpty()
                        ? " at the cluster scope or in default; the given object names no namespace"
                        : "");
    }

    private String timeOut(String complaint, Tree now) {
        return "%s %s after %s s: %s"
                .formatted(
                        asked.title(),
                        complaint,
                        limit.toMillis() / 1000.0,
                        Report.onObject(client, controllers, now));
    }

    /**
     * Waits until the object is gone; a new object with the same name doesn't count as this one.
     */
    static void awaitDeleted(
            KubernetesClient client, Controllers controllers, HasMetadata item, Duration limit) {
        Waiting waiting = new Waiting(client, controllers, item, limit);
        String uid = item.getMetadata().getUid();
        Predicate<Tree> gone =
                now -> !now.has() || (uid != null && !uid.equals(now.text("metadata", "uid")));
        // After inNamespace(...).create(), the caller's own object still has no namespace.
        boolean unclear =
                uid == null
                        && waiting.asked.namespace().isEmpty()
                        && waiting.resource.get() == null;
        waiting.await(
                gone,
                false,
                now -> waiting.timeOut("isn't deleted", now) + StatusText.missingDeletion(now));
        if (unclear) {
            waiting.namesakes(item).forEach(waiting::awaitNamesake);
        }
    }

    /** A namesake in a deleted namespace may be left over from another test, and stay for ever. */
    private void awaitNamesake(Tree other) {
        if (!ReadyCheck.isAlive(Tree.get(client, "/api/v1/namespaces/" + other.namespace()))) {
            return;
        }
        if (ReadyCheck.isAlive(other)) {
            throw new AssertionError(
                    "awaitDeleted got %s without a namespace and looked in default, but %s exists; pass what create() returned"
                            .formatted(asked.title(), other.title()));
        }
        awaitDeleted(
                client,
                controllers,
                json.convertValue(other.map(), GenericKubernetesResource.class),
                limit);
    }

    private Stream<Tree> namesakes(HasMetadata item) {
        String query =
                "?fieldSelector=metadata.name%3D"
                        + URLEncoder.encode(asked.text("metadata", "name"), StandardCharsets.UTF_8);
        return plurals(item)
                .flatMap(plural ->
                        Tree.get(client, asked.apiPath() + "/" + plural + query).items().stream())
                .filter(other -> !other.namespace().isEmpty());
    }

    /** The entry for the object's version in its CRD; missing for other kinds. */
    private Tree definition(HasMetadata item) {
        String group = asked.group();
        if (!group.contains(".") || group.equals("apiextensions.k8s.io")) {
            return new Tree(null);
        }
        // Until the object exists, its CRD may be missing too.
        await(Tree::has, false, this::notReady);
        String version = asked.text("apiVersion");
        return plurals(item)
                .map(plural -> Tree.get(client, ClusterObjects.CRDS + "/" + plural + "." + group))
                .flatMap(crd -> crd.list("spec", "versions").stream())
                .filter(each -> version.endsWith("/" + each.text("name")))
                .findFirst()
                .orElse(new Tree(null));
    }

    private Stream<String> plurals(HasMetadata item) {
        return item instanceof GenericKubernetesResource
                ? ClusterObjects.resource(client, asked).stream().map(each -> each.text("name"))
                : Stream.of(item.getPlural());
    }

    private Tree await(Predicate<Tree> condition, boolean lossy, Function<Tree, String> message) {
        return readUntil(
                condition,
                lossy,
                last -> {
                    throw new AssertionError(message.apply(last));
                });
    }

    /**
     * Fabric8's watch begins with the server's cache, which may not have the test's last write yet.
     * So its result only counts if it is newer than a consistent read.
     *
     * @param lossy whether watch events may lack fields, so that only reads count
     * @param atEnd makes the result from the last read if the time runs out
     */
    private Tree readUntil(Predicate<Tree> condition, boolean lossy, UnaryOperator<Tree> atEnd) {
        while (true) {
            Tree now = Tree.of(json, resource.get());
            if (condition.test(now)) {
                return now;
            }
            long leftMillis = limit.minusNanos(System.nanoTime() - start).toMillis();
            if (leftMillis <= 0) {
                return atEnd.apply(now);
            }
            Tree seen =
                    watch(lossy ? next -> next.revision() > now.revision() : condition, leftMillis);
            if (!lossy && now.has() && seen.revision() > now.revision()) {
                return seen;
            }
        }
    }

    /** The result is missing if the object is gone, or the time has run out. */
    private Tree watch(Predicate<Tree> condition, long millis) {
        try {
            return Tree.of(
                    json,
                    resource.waitUntilCondition(
                            now -> condition.test(Tree.of(json, now)),
                            millis,
                            TimeUnit.MILLISECONDS));
        } catch (KubernetesClientTimeoutException e) {
            return new Tree(null);
        }
    }
}
