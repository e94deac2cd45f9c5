package io.jarnetes.challenges.goals;

import io.jarnetes.base.Load;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.cluster.timeout.StopSignal;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.pki.PkiException;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * One evaluation. It turns the answers of an observer into objects, or into the reason why a check
 * can't be judged.
 */
final class Inspection implements AutoCloseable {

    static final String API_SERVER = "kube-apiserver";

    /** For a server's first answer. It begins anew while others answer, and grows with the load. */
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(2);

    /** For a server that has shown that it works, and so is at worst slow. */
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(20);

    final Path dir;
    final Baseline baseline;
    final Observer observer;
    final ClusterPki pki;
    final Manifests manifests;

    private final List<ComponentStatus> statuses;
    private final AtomicLong firstAnswers = new AtomicLong();

    private Inspection(Path dir, Baseline baseline) {
        this.dir = dir;
        this.baseline = baseline;
        this.observer = Observer.of(dir, Load.stretch(REQUEST_LIMIT));
        this.pki = new ClusterPki(observer.lines());
        this.manifests = new Manifests(dir);
        this.statuses = StateFile.read(dir).statuses();
    }

    /** For each rule, why it doesn't hold. */
    static List<Optional<Text>> judge(Path dir, Baseline baseline, List<? extends Rule> rules) {
        try (Inspection cluster = new Inspection(dir.toAbsolutePath().normalize(), baseline)) {
            return cluster.begin(rules).stream()
                    .map(each -> Observer.result(each).map(unmet -> unmet.reason))
                    .toList();
        }
    }

    List<CompletableFuture<Optional<Unmet>>> begin(List<? extends Rule> rules) {
        return rules.stream().map(rule -> observer.aside(() -> failure(rule))).toList();
    }

    /** Fails with the first rule in the list that doesn't hold. */
    void requireAll(List<Rule> rules) {
        for (Future<Optional<Unmet>> each : begin(rules)) {
            Optional<Unmet> failure = Observer.result(each);
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    Optional<Unmet> failure(Rule rule) {
        try {
            rule.require(this);
            return Optional.empty();
        } catch (Unmet e) {
            return Optional.of(e);
        } catch (ApiException e) {
            return Optional.of(Shortfall.NO_API.unknown());
        } catch (ClientException e) {
            return Optional.of(Shortfall.UNREADABLE.unknown("etcd"));
        } catch (UserException | TlsException | PkiException e) {
            return Optional.of(Shortfall.NO_ACCESS.unknown());
        }
    }

    /** Waits for a server's first answer, but soon gives up on one that is silent. */
    <T> T promptly(String key, Unmet silent, Supplier<T> request) {
        return observer.once(
                "promptly " + key,
                () -> {
                    CompletableFuture<T> answer = observer.aside(request);
                    StopSignal answered = new StopSignal();
                    var _ = answer.whenComplete((_, _) -> answered.stop());
                    ProgressTimeout timeout = new ProgressTimeout(SILENCE_LIMIT, firstAnswers::get);
                    while (answered.pause(POLL)) {
                        if (timeout.exhausted()) {
                            throw silent;
                        }
                    }
                    firstAnswers.incrementAndGet();
                    return Observer.result(answer);
                });
    }

    /** False for a component that is stopped, has failed, or waits for its restart. */
    boolean runs(String component) {
        return statuses.stream()
                .noneMatch(status ->
                        status.name().equals(component)
                                && status.state() != ComponentStatus.State.RUNNING);
    }

    boolean majorityRuns() {
        return pki.lines().majorityRuns(this::runs);
    }

    /** See {@link Baseline#uidOf}. */
    String uid() {
        if (!runs(API_SERVER) || !majorityRuns()) {
            throw Shortfall.NO_API.unknown();
        }
        ApiProbe api = observer.api();
        return promptly("uid", Shortfall.NO_API.unknown(), () -> Baseline.uidOf(api));
    }

    /** Fails unless the API server reaches a quorum, because some answers come from its caches. */
    ApiProbe api() {
        var _ = uid();
        return observer.api();
    }

    Answer get(String path) {
        var _ = uid();
        return observer.get(path);
    }

    /** A request that the API server answers without etcd. */
    Answer getWithoutEtcd(String path) {
        ApiProbe api = observer.api();
        Answer answer = promptly(path, Shortfall.NO_API.unknown(), () -> api.ask(path));
        if (!answer.ok()) {
            throw Shortfall.NO_API.unknown();
        }
        return answer;
    }

    Resource resource(String kind) {
        return Kinds.find(kind, this::definitions)
                .orElseThrow(() -> Shortfall.UNKNOWN_KIND.unknown(kind));
    }

    /** Whether the set-up created this kind's CRD, and it has since been deleted. */
    boolean wasUninstalled(String kind) {
        return Kinds.BUILT_IN.named(kind).isEmpty()
                && baseline.kinds()
                        .named(kind)
                        .filter(former ->
                                definitions().stream()
                                        .map(Trees::name)
                                        .noneMatch(former.groupResource()::equals))
                        .isPresent();
    }

    private List<ObjectNode> definitions() {
        return items(Kinds.DEFINITIONS, "customresourcedefinitions");
    }

    List<KubeObject> list(Resource resource, String namespace, String query) {
        return items(resource.path(namespace) + query, resource.plural()).stream()
                .map(KubeObject::of)
                .toList();
    }

    private List<ObjectNode> items(String path, String name) {
        Answer answer = get(path);
        if (!answer.ok()) {
            throw Shortfall.UNREADABLE.unknown(name);
        }
        return answer.items();
    }

    Optional<KubeObject> find(ObjectRef object) {
        if (wasUninstalled(object.kind())) {
            return Optional.empty();
        }
        Answer answer = get(object.path(resource(object.kind())));
        // An API that is switched off also answers with 404, but doesn't name the object.
        if (answer.code() == 404
                && Trees.text(answer.json(), "details", "name").equals(object.name())) {
            return Optional.empty();
        }
        if (!answer.ok()) {
            throw Shortfall.UNREADABLE.unknown(object);
        }
        return Optional.of(KubeObject.of(answer.json()));
    }

    /** An object whose content is judged. Deleting it meets neither a check nor its opposite. */
    KubeObject object(ObjectRef object) {
        return find(object).orElseThrow(() -> Shortfall.MISSING.unknown(object));
    }

    @Override
    public void close() {
        observer.close();
    }
}
