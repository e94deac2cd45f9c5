package io.jarnetes.cluster.observe;

import io.jarnetes.base.Load;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One round of questions to a running cluster. It connects to a server when it first needs to, and
 * asks each question only once, so that several checks don't wait for a silent server in turn.
 */
public final class Observer implements AutoCloseable {
    public static final String NODES = "/api/v1/nodes";

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private final ClusterSpec options;
    private final CommandLines lines;

    private final Duration limit;
    private final List<ObservedMember> members = new ArrayList<>();
    private final Map<String, CompletableFuture<?>> answers = new ConcurrentHashMap<>();
    private final Map<String, LeaderLease> leases = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /**
     * Virtual threads keep their carriers while a class is being initialised. In a new process,
     * etcd would then be asked only after the API client's TLS has loaded. Idle threads end by
     * themselves.
     */
    private final Executor threads =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().name("observer").daemon().factory());

    /**
     * @param limit for each request
     */
    public Observer(CommandLines lines, Duration limit) {
        this.options = Manifests.followed(lines.spec());
        this.lines = lines;

        this.limit = limit;
        for (CommandLines.Member member : lines.members()) {
            members.add(new ObservedMember(this, member));
        }
    }

    /** Observes the cluster that was last started on a data directory. */
    public static Observer of(Path dir) {
        CommandLines lines = CommandLines.ofLastStart(dir);
        return new Observer(lines, Load.stretch(Patience.of(lines).stretch(ANSWER_LIMIT)));
    }

    public static Observer of(Path dir, Duration limit) {
        return new Observer(CommandLines.ofLastStart(dir), limit);
    }

    /** Runs blocking work on its own thread. Closing the observer cancels the result. */
    public <T> CompletableFuture<T> aside(Supplier<T> work) {

        CompletableFuture<T> result = CompletableFuture.supplyAsync(work, threads);
        pending.add(result);
        var _ = result.whenComplete((_, _) -> pending.remove(result));
        if (closed.isDone()) {
            result.cancel(false);
        }
        return result;
    }

    /** Waits for work, and throws what it has thrown. */
    public static <T> T result(Future<T> work) {
        try {
            return work.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("a check has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }

    /** Asks about all subjects side by side. */
    public <S, T> List<T> each(List<S> subjects, Function<S, T> question) {
        List<CompletableFuture<T>> asked = new ArrayList<>();
        for (S subject : subjects) {
            asked.add(aside(() -> question.apply(subject)));
        }
        return asked.stream().map(Observer::result).toList();
    }

    /** Does the work only for the first caller with this key. */
    public <T> T once(String key, Supplier<T> work) {
        return result(begin(key, work));
    }

    /** Like {@link #once}, but doesn't wait. */
    @SuppressWarnings("unchecked") // Each key is used with one type.
    public <T> CompletableFuture<T> begin(String key, Supplier<T> work) {
        return (CompletableFuture<T>) answers.computeIfAbsent(key, _ -> aside(work));
    }

    void forget(String key) {
        var _ = answers.remove(key);
    }

    /** Asks the API server for these paths side by side, without waiting. */
    public void prefetch(List<String> paths) {
        for (String path : paths) {
            var _ = begin(path, () -> getAgain(path));
        }
    }

    public Answer get(String path) {
        return once(path, () -> getAgain(path));
    }

    public Answer getAgain(String path) {
        try {
            return api().ask(path);
        } catch (UserException e) {
            return Answer.none("");
        }
    }

    /**
     * The administrator's connection. It uses the certificate in {@code pki}, because the
     * kubeconfig may name another user or cluster by now.
     *
     * @throws UserException if the certificates can't be used
     */
    public ApiProbe api() {
        return once(
                "api",
                () -> {
                    try {
                        ApiProbe api = ApiProbe.administrator(lines.apiserverUrl(), pki(), limit);
                        whenClosed(api::close);
                        return api;
                    } catch (TlsException | IllegalStateException e) {
                        throw new UserException(Sentence.of(e), e);
                    }
                });
    }

    /** Asks with a component's own credentials. There is no answer if they can't be read. */
    public Answer getAs(Path kubeconfig, String path) {
        try (ApiProbe own = ApiProbe.of(kubeconfig, limit)) {
            return own.ask(path);
        } catch (IOException | TlsException | IllegalStateException e) {
            return Answer.none("");
        }
    }

    /** The own port of the controller manager or the scheduler. */
    String url(String component) {
        boolean scheduler = component.equals("kube-scheduler");
        return "https://127.0.0.1:"
                + (scheduler ? options.schedulerPort() : options.controllerManagerPort());
    }

    /** Asks the controller manager or the scheduler itself. A failure's text is for the table. */
    public Answer healthz(String component) {
        try (ApiProbe own = ApiProbe.selfSigned(url(component), limit)) {
            Answer answer = own.ask("/healthz");
            return answer.ok() ? answer : Answer.none(own.noAnswer());
        }
    }

    /** See {@link LeaderLease#isRenewed}. */
    public boolean isRenewed(String component, Instant since) {
        return isRenewed(component, since, get(LeaderLease.path(component)));
    }

    boolean isRenewed(String component, Instant since, Answer lease) {
        return leases.computeIfAbsent(component, _ -> new LeaderLease(identity()))
                .isRenewed(LeaderLease.of(lease), since, Instant.now(), options.temporary());
    }

    /**
     * A Node stays Ready for a while after its kubelet has gone, and is so before it can serve
     * logs.
     */
    boolean kubeletAnswers(String node) {
        return getAgain(NODES + "/" + node + "/proxy/healthz").ok();
    }

    /** The Nodes' names, labels, specs and readiness; empty if they can't be listed. */
    public List<Node> nodes() {
        return result(nodeList()).items().stream()
                .map(node -> new Node(KubeObject.of(node)))
                .toList();
    }

    /** The answer behind {@link #nodes}. */
    public CompletableFuture<Answer> nodeList() {
        return begin(
                "node list",
                () -> {
                    ArrayNode items = Trees.object().arrayNode();
                    Answer answer =
                            new Pages(this::getAgain, Pages.USUAL_SIZE)
                                    .forEach(NODES, node -> items.add(shortened(node)));
                    if (answer.ok()) {
                        answer.json().set("items", items);
                    }
                    return answer;
                });
    }

    private static ObjectNode shortened(ObjectNode node) {
        Trees.child(node, "metadata").retain("name", "labels");
        Trees.child(node, "status")
                .retain("conditions")
                .withArrayProperty("conditions")
                .removeIf(condition -> !Trees.text(condition, "type").equals("Ready"));
        return node;
    }

    public List<ObservedMember> members() {
        return members;
    }

    public Optional<ObservedMember> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** If no member answers, authentication is taken to be off. */
    public EtcdRoot etcdRoot() {
        return once(
                "root",
                () ->
                        members.stream()
                                .filter(ObservedMember::answers)
                                .findFirst()
                                .map(ObservedMember::root)
                                .orElse(EtcdRoot.NOT_NEEDED));
    }

    /** Where the API server stores its objects, without a slash at the end. */
    public String etcdPrefix() {
        return ExtraArgs.etcdPrefix(options.components());
    }

    /** The file that a flag names in a component's manifest, or else in its command line. */
    public Optional<Path> file(String component, String flag) {
        Optional<Manifests> manifests = Manifests.of(options.dataDir());
        return manifests.isEmpty()
                ? givenFile(component, flag)
                : manifests.get().path(component, flag);
    }

    /** Like {@link #file}, but ignores manifests. */
    public Optional<Path> givenFile(String component, String flag) {
        String start = "--" + flag + "=";
        return lines.all().stream()
                .filter(line -> line.component().equals(component))
                .flatMap(line -> line.args().reversed().stream())
                .filter(arg -> arg.startsWith(start))
                .map(arg -> Path.of(arg.substring(start.length())))
                .findFirst();
    }

    PkiDirectory pki() {
        return DataDirectory.pki(options.dataDir());
    }

    public Duration limit() {
        return limit;
    }

    /** The options of the start, with the changes that manifests make to them. */
    public ClusterSpec options() {
        return options;
    }

    public CommandLines lines() {
        return lines;
    }

    public String identity() {
        return lines.identity();
    }

    /** Whether the cluster is in another container, whose loopback we can't reach. */
    public boolean elsewhere() {
        return state().process().elsewhere();
    }

    /** What the cluster's process had recorded when it was first asked for. */
    public ClusterState state() {
        return once("state", () -> StateFile.read(options.dataDir()));
    }

    void whenClosed(Runnable action) {
        var _ = closed.thenRun(action);
    }

    /** Doesn't wait for answers. Any thread may call it, also more than once. */
    @Override
    public void close() {
        closed.complete(null);
        pending.forEach(work -> work.cancel(false));
    }
}
