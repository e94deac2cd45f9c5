package io.jarnetes.launcher.observe;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.ctl.client.StoreProbe;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.EtcdAccess;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.manifests.Manifests;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One round of questions to a running cluster. It has one connection to each server, and asks the
 * API server for each path only once, so that several checks don't wait for a silent one in turn.
 */
public final class Survey implements AutoCloseable {

    public static final String NODES = "/api/v1/nodes";

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private final Duration limit = Load.stretch(ANSWER_LIMIT);
    private final Remembered remembered;
    private final UpOptions options;
    private final CommandLines lines;
    private final PkiDirectory pki;
    private final List<ApiProbe> probes = Collections.synchronizedList(new ArrayList<>());
    private final List<CompletableFuture<MemberAnswers>> members = new ArrayList<>();
    private final Map<String, CompletableFuture<Answer>> answers = new ConcurrentHashMap<>();
    private final @Nullable ApiProbe api;

    /** Sends the requests to etcd's members, without waiting for their answers. */
    public Survey(Path dir, Remembered remembered) {
        this.remembered = remembered;
        this.options = Manifests.followed(remembered.lastStart());
        this.lines = CommandLines.ofLastStart(dir, remembered);
        this.pki = new PkiDirectory(lines.pki(), Clock.systemUTC(), new SecureRandom());
        for (CommandLines.Member member : lines.members()) {
            members.add(aside(() -> MemberAnswers.ask(member, open(member))));
        }
        this.api = open(null);
    }

    /**
     * Opens a probe of a member, or of the API server for null. Returns null for bad certificates.
     */
    private @Nullable ApiProbe open(CommandLines.@Nullable Member member) {
        try {
            ApiProbe probe =
                    member == null
                            ? ApiProbe.administrator(lines.apiserverUrl(), pki, limit)
                            : ApiProbe.member(
                                    member.clientUrl(), options.insecureEtcd() ? null : pki, limit);
            probes.add(probe);
            return probe;
        } catch (UserException | TlsException | IllegalStateException e) {
            return null;
        }
    }

    /** Runs blocking work on a virtual thread. */
    public static <T> CompletableFuture<T> aside(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    public static <T> List<T> results(List<CompletableFuture<T>> futures) {
        return futures.stream().map(CompletableFuture::join).toList();
    }

    /** Asks the API server for these paths side by side, without waiting. */
    public void prefetch(List<String> paths) {
        for (String path : paths) {
            var _ = begin(path);
        }
    }

    public Answer get(String path) {
        return begin(path).join();
    }

    private CompletableFuture<Answer> begin(String path) {
        return answers.computeIfAbsent(path, _ -> aside(() -> getAgain(path)));
    }

    public Answer getAgain(String path) {
        return api == null ? Answer.none("") : api.ask(path);
    }

    /** Empty if the administrator's certificates can't be used. */
    public Optional<ApiProbe> api() {
        return Optional.ofNullable(api);
    }

    public List<MemberAnswers> members() {
        return results(members);
    }

    /** Connects to one member over gRPC, with the API server's certificate. */
    public StoreProbe connect(MemberAnswers member) {
        List<String> urls = List.of(member.member().clientUrl());
        Path keys = options.insecureEtcd() ? null : lines.pki();
        return new StoreProbe(
                EtcdAccess.config(
                        urls,
                        keys == null
                                ? null
                                : EtcdAccess.security(
                                        keys,
                                        keys.resolve("apiserver-etcd-client.crt"),
                                        keys.resolve("apiserver-etcd-client.key")),
                        limit),
                limit);
    }

    /** The Nodes by name; empty if they can't be listed. */
    public Map<String, Node> nodes() {
        Map<String, Node> nodes = new LinkedHashMap<>();
        for (ObjectNode node : get(NODES).items()) {
            nodes.put(Trees.name(node), new Node(KubeObject.of(node)));
        }
        return nodes;
    }

    /** The time limit for each request. */
    public Duration limit() {
        return limit;
    }

    public UpOptions options() {
        return options;
    }

    public CommandLines lines() {
        return lines;
    }

    /** The holder identity in our components' Leases. */
    public String identity() {
        return remembered.identity();
    }

    /** Whether the cluster is in another container, whose loopback we can't reach. */
    public boolean elsewhere() {
        return remembered.process().elsewhere();
    }

    @Override
    public void close() {
        // The members' probes are opened on other threads.
        var _ = members();
        probes.forEach(ApiProbe::close);
    }
}
