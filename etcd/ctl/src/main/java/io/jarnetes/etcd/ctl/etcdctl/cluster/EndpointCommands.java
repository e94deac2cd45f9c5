package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVRequest;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** {@code etcdctl endpoint ...}: calls each endpoint separately. */
public final class EndpointCommands {

    private EndpointCommands() {}

    public static Command group(Tool tool) {
        return new Command("endpoint <subcommand>", "Endpoint related commands")
                .groupDeclaredBy(command -> {
                    new Session(tool, command);
                    cluster(command);
                })
                .add(
                        new Command(
                                        "health",
                                        "Checks the healthiness of endpoints specified in"
                                                + " `--endpoints` flag")
                                .declaredBy(command -> health(tool, command)))
                .add(
                        new Command(
                                        "status",
                                        "Prints out the status of endpoints specified in"
                                                + " `--endpoints` flag")
                                .declaredBy(command -> status(tool, command)))
                .add(
                        new Command(
                                        "hashkv",
                                        "Prints the KV history hash for each endpoint in"
                                                + " --endpoints")
                                .declaredBy(command -> hashKv(tool, command)));
    }

    static Flag<Boolean> cluster(Command command) {
        return command.flags()
                .bool("cluster", false, "use all endpoints from the cluster member list");
    }

    /** The given endpoints, or those of all members of the cluster. */
    static List<String> endpoints(Session session, boolean cluster) {
        if (!cluster) {
            return session.config().endpoints();
        }
        try (Client client = session.client()) {
            return client
                    .call(
                            Methods.memberList(),
                            MemberListRequest.newBuilder().setLinearizable(true).build(),
                            session.deadline())
                    .getMembersList()
                    .stream()
                    .flatMap(member -> member.getClientURLsList().stream())
                    .toList();
        } catch (ClientException e) {
            throw new ExitException(
                    ExitException.ERROR,
                    "failed to fetch endpoints from etcd cluster member list: "
                            + Bytes.of(e.text()),
                    e);
        }
    }

    /** The responses of all members that answered; {@code failed} is the error if one didn't. */
    private record Answers<R>(List<EndpointReplies.Of<R>> answers, String failed) {}

    private static <R> Answers<R> each(
            Session session, boolean cluster, String what, Function<Client, R> ask) {
        List<EndpointReplies.Of<R>> answers = new ArrayList<>();
        String failed = "";
        for (String endpoint : endpoints(session, cluster)) {
            try (Client client =
                    session.client(session.config().withEndpoints(List.of(endpoint)))) {
                answers.add(new EndpointReplies.Of<>(endpoint, ask.apply(client)));
            } catch (ClientException e) {
                failed = Bytes.of(e.text());
                session.tool()
                        .err()
                        .println(
                                "Failed to get the %s of endpoint %s (%s)"
                                        .formatted(what, endpoint, failed));
            }
        }
        return new Answers<>(answers, failed);
    }

    private static void status(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> cluster = command.global(cluster(command));
        command.describe(
                """
                The simple format prints the columns of the table, separated by commas: endpoint,
                ID, version, sizes, roles, state of the raft log, errors.
                """);
        command.does(args -> {
            Answers<StatusResponse> all =
                    each(
                            session,
                            cluster.get(),
                            "status",
                            client ->
                                    client.call(
                                            Methods.status(),
                                            StatusRequest.getDefaultInstance(),
                                            session.deadline()));
            session.show(new EndpointReplies.Statuses(all.answers(), tool.at35()));
            if (!all.failed().isEmpty()) {
                throw new ExitException(ExitException.ERROR);
            }
        });
    }

    private static void hashKv(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> cluster = command.global(cluster(command));
        Flag<Long> revision =
                command.flags()
                        .longInteger(
                                "rev",
                                0,
                                tool.at35()
                                        ? "maximum revision to hash (default: all revisions)"
                                        : "maximum revision to hash (default: latest revision)");
        command.does(args -> {
            Answers<HashKVResponse> all =
                    each(
                            session,
                            cluster.get(),
                            "hash",
                            client ->
                                    client.call(
                                            Method.read(
                                                    "Maintenance/HashKV", HashKVResponse.parser()),
                                            HashKVRequest.newBuilder()
                                                    .setRevision(revision.get())
                                                    .build(),
                                            session.deadline()));
            session.show(new EndpointReplies.Hashes(all.answers(), tool.at35()));
            if (!all.failed().isEmpty()) {
                throw new ExitException(all.failed());
            }
        });
    }

    private static void health(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> cluster = command.global(cluster(command));
        command.does(args -> {
            // Check all at the same time, so that several unreachable members take no longer than
            // one.
            List<CompletableFuture<EndpointReplies.Health>> checks =
                    endpoints(session, cluster.get()).stream()
                            .map(endpoint ->
                                    CompletableFuture.supplyAsync(
                                            () -> HealthCheck.of(session, endpoint),
                                            task -> Thread.ofPlatform().daemon().start(task)))
                            .toList();
            List<EndpointReplies.Health> all =
                    checks.stream().map(CompletableFuture::join).toList();
            session.show(new EndpointReplies.Healths(all));
            if (all.stream().anyMatch(one -> !one.error().isEmpty())) {
                throw new ExitException("unhealthy cluster");
            }
        });
    }
}
