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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

    /** How long an unclear status must stay the same to count as final. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private static final String ADVICE = "To use your own rule, call awaitReady(item, predicate).";

    /** The kinds and states that have had their warning. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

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
            return await(now -> ReadyCheck.isReady(now, controllers), false, this::notReady);
        }
        CustomReadyCheck check =
                new CustomReadyCheck(definition, CustomReadyCheck.Model.of(json, item));
        if (check.dropsStatus()) {
            throw new AssertionError(
                    asked.title()
                            + " isn't ready, and never will be: its CRD's schema drops every status"
                            + " field. Add the fields, or x-kubernetes-preserve-unknown-fields: true");
        }
        // Fabric8 passes every watch event through the class that is registered for its kind.
        boolean lossy =
                json.getRegisteredKubernetesResource(item.getApiVersion(), item.getKind()) != null;
        return awaitCustom(check, lossy);
    }

    private Tree awaitCustom(CustomReadyCheck check, boolean lossy) {
        Function<Tree, String> message =
                now -> notReady(now) + "\n  It needs " + check.awaited(now) + ". " + ADVICE;
        Tree before = new Tree(null);
        while (true) {
            Tree found = await(now -> check.judge(now) != Readiness.UNREADY, lossy, message);
            if (check.judge(found) == Readiness.READY) {
                return found;
            }
            Predicate<Tree> changed =
                    now ->
                            check.judge(now) != Readiness.UNCLEAR
                                    || !now.at("status").equals(found.at("status"));
            Duration settled = elapsed().plus(SETTLING);
            boolean inTime = settled.compareTo(limit) <= 0;
            Tree last =
                    elapsed().compareTo(limit) >= 0
                            ? found
                            : readUntil(changed, lossy, inTime ? settled : limit, now -> now);
            if (!changed.test(last)) {
                // At the limit, a steady state is enough: a counter beside it may never rest.
                if (!inTime
                        && before.has()
                        && !StatusFields.states(before).equals(StatusFields.states(last))) {
                    throw new AssertionError(message.apply(last));
                }
                warnOfUnclear(last);
                return last;
            }
            before = found;
        }
    }

    /** Quotes nothing from the status, which may hold a Secret's values. */
    private static void warnOfUnclear(Tree item) {
        if (WARNED.add(item.groupKind() + StatusFields.states(item))) {
            Warnings.print(
                    "awaitReady can't tell from its status whether %s is ready, and accepts it because its state has stopped changing. %s"
                            .formatted(item.title(), ADVICE));
        }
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

    /**
     * A namesake may belong to another test and stay for ever: if it isn't being deleted, or if it
     * is left over in a deleted namespace.
     */
    private void awaitNamesake(Tree other) {
        if (ReadyCheck.isAlive(other)) {
            Warnings.print(
                    "awaitDeleted got %s without a namespace and looked in default, but %s exists; pass what create() returned"
                            .formatted(asked.title(), other.title()));
        } else if (ReadyCheck.isAlive(
                Tree.get(client, "/api/v1/namespaces/" + other.namespace()))) {
            awaitDeleted(
                    client,
                    controllers,
                    json.convertValue(other.map(), GenericKubernetesResource.class),
                    limit);
        }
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
                ? ClusterObjects.plural(client, asked).stream()
                : Stream.of(item.getPlural());
    }

    private Tree await(Predicate<Tree> condition, boolean lossy, Function<Tree, String> message) {
        return readUntil(
                condition,
                lossy,
                limit,
                last -> {
                    throw new AssertionError(message.apply(last));
                });
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /**
     * Fabric8's watch begins with the server's cache, which may not have the test's last write yet.
     * So its result only counts if it is newer than a consistent read.
     *
     * @param lossy whether watch events may lack fields, so that only reads count
     * @param end counts from the start of the whole wait
     * @param atEnd makes the result from the last read if the condition doesn't hold by then
     */
    private Tree readUntil(
            Predicate<Tree> condition, boolean lossy, Duration end, UnaryOperator<Tree> atEnd) {
        while (true) {
            Tree now = Tree.of(json, resource.get());
            if (condition.test(now)) {
                return now;
            }
            long leftMillis = end.minus(elapsed()).toMillis();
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
