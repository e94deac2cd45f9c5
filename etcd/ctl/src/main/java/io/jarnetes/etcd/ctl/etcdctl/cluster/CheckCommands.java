package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** {@code etcdctl check ...}: puts load on a cluster and reports how it performed. */
public final class CheckCommands {
    private static final Duration CLEANUP_TIME = Duration.ofSeconds(30);
    private static final Duration PERF_TIME = Duration.ofSeconds(60);

    private CheckCommands() {}

    /**
     * The load of a check.
     *
     * @param rate writes per second
     * @param pairs the number of pairs that {@code datascale} writes
     */
    record Model(int rate, int pairs, int clients) {
        static Model of(String name) {
            return switch (name) {
                case "s", "small" -> new Model(150, 10_000, 50);
                case "m", "medium" -> new Model(1000, 100_000, 200);
                case "l", "large" -> new Model(8000, 1_000_000, 500);
                case "xl", "xLarge" -> new Model(15_000, 3_000_000, 1000);
                default ->
                        throw new ExitException(
                                ExitException.BAD_FEATURE, "unknown load option " + name);
            };
        }
    }

    /** The common flags of both commands. */
    record Options(
            Session session,
            Flag<String> load,
            Flag<String> prefix,
            Flag<Boolean> compact,
            Flag<Boolean> defrag) {

        static Options declare(Tool tool, Command command, String what) {
            return new Options(
                    new Session(tool, command),
                    command.flags()
                            .string(
                                    "load",
                                    "s",
                                    "The "
                                            + what
                                            + " check's workload model. Accepted workloads:"
                                            + " s(small), m(medium), l(large), xl(xLarge)"),
                    command.flags()
                            .string(
                                    "prefix",
                                    "/etcdctl-check-" + command.name() + "/",
                                    "The prefix for writing the " + what + " check's keys."),
                    command.flags()
                            .bool(
                                    "auto-compact",
                                    false,
                                    "Compact storage with last revision after test is finished."),
                    command.flags()
                            .bool(
                                    "auto-defrag",
                                    false,
                                    "Defragment storage after test is finished."));
        }

        /** Fails if there are already keys with the prefix. */
        void checkEmpty(Client client) {
            KeyRange range = KeyRange.prefix(prefix.get());
            int there =
                    client.call(
                                    Methods.range(),
                                    RangeRequest.newBuilder()
                                            .setKey(range.keyBytes())
                                            .setRangeEnd(range.endBytes())
                                            .setLimit(1)
                                            .build(),
                                    Deadline.NEVER)
                            .getKvsCount();
            if (there > 0) {
                throw new ExitException(
                        ExitException.INVALID_INPUT,
                        "prefix %s has keys. Delete with 'etcdctl del --prefix %s' first"
                                .formatted(GoQuote.ofBytes(prefix.get()), prefix.get()));
            }
        }

        /** Deletes the written keys, and compacts and defragments if requested. */
        void cleanUp(Client client) {
            Tool tool = session.tool();
            KeyRange range = KeyRange.prefix(prefix.get());
            DeleteRangeResponse deleted;
            try {
                deleted =
                        client.call(
                                Method.write("KV/DeleteRange", DeleteRangeResponse.parser()),
                                DeleteRangeRequest.newBuilder()
                                        .setKey(range.keyBytes())
                                        .setRangeEnd(range.endBytes())
                                        .build(),
                                Deadline.forServer(CLEANUP_TIME));
            } catch (ClientException e) {
                tool.out()
                        .println(
                                "FAIL: Cleanup failed during key deletion: ERROR("
                                        + Bytes.of(e.text())
                                        + ")");
                return;
            }
            if (compact.get()) {
                long revision = deleted.getHeader().getRevision();
                tool.out().println("Compacting with revision " + revision);
                client.call(
                        Methods.compact(),
                        CompactionRequest.newBuilder()
                                .setRevision(revision)
                                .setPhysical(true)
                                .build(),
                        Deadline.forServer(CLEANUP_TIME));
                tool.out().println("Compacted with revision " + revision);
            }
            if (defrag.get()) {
                session.config().endpoints().forEach(this::defragment);
            }
        }

        private void defragment(String endpoint) {
            session.tool().out().println("Defragmenting " + GoQuote.ofBytes(endpoint));
            try (Client client =
                    session.client(session.config().withEndpoints(List.of(endpoint)))) {
                client.call(
                        Methods.defragment(),
                        DefragmentRequest.getDefaultInstance(),
                        Deadline.forServer(CLEANUP_TIME));
            }
            session.tool().out().println("Defragmented " + GoQuote.ofBytes(endpoint));
        }
    }

    public static Command group(Tool tool) {
        return new Command(
                        "check <subcommand>",
                        "commands for checking properties of the etcd cluster")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("perf [options]", "Check the performance of the etcd cluster")
                                .declaredBy(command -> perf(tool, command)))
                .add(
                        new Command(
                                        "datascale [options]",
                                        "Check the memory usage of holding data for different"
                                                + " workloads on a given server endpoint.")
                                .declaredBy(command -> datascale(tool, command)));
    }

    private static void perf(Tool tool, Command command) {
        Options options = Options.declare(tool, command, "performance");
        command.does(args -> {
            Model model = Model.of(options.load().get());
            try (Client client = options.session().client()) {
                options.checkEmpty(client);
                Load.Result result;
                try {
                    result = Load.ofRate(options, model, PERF_TIME).run();
                } finally {
                    options.cleanUp(client);
                }
                if (!judge(tool, result, model.rate())) {
                    tool.out().println("FAIL");
                    throw new ExitException(ExitException.ERROR);
                }
                tool.out().println("PASS");
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }

    /** Prints the results; returns whether the check passed. */
    static boolean judge(Tool tool, Load.Result result, int rate) {
        boolean well = reportErrors(tool, result);
        int written = (int) result.rate() + 1;
        boolean fast = result.rate() / rate > 0.9;
        tool.out()
                .println(
                        fast
                                ? "PASS: Throughput is " + written + " writes/s"
                                : "FAIL: Throughput too low: " + written + " writes/s");
        boolean prompt = result.slowest() <= 0.5;
        line(
                tool,
                prompt ? "PASS: Slowest request took %fs" : "Slowest request took too long: %fs",
                result.slowest());
        boolean steady = result.deviation() <= 0.1;
        line(tool, steady ? "PASS: Stddev is %fs" : "Stddev too high: %fs", result.deviation());
        return well && fast && prompt && steady;
    }

    private static void line(Tool tool, String format, double seconds) {
        tool.out().println(String.format(Locale.ROOT, format, seconds));
    }

    private static boolean reportErrors(Tool tool, Load.Result result) {
        if (!result.errors().isEmpty()) {
            tool.out().println("FAIL: too many errors");
            result.errors()
                    .forEach((error, count) ->
                            tool.out().println("FAIL: ERROR(" + Bytes.of(error) + ") -> " + count));
        }
        return result.errors().isEmpty();
    }

    private static void datascale(Tool tool, Command command) {
        command.describe("Checks only the first endpoint.");
        Options options = Options.declare(tool, command, "datascale");
        command.does(args -> {
            Model model = Model.of(options.load().get());
            Session session = options.session();
            try (Client client = session.client()) {
                options.checkEmpty(client);
                double before = ServerMemory.bytes(session, "before");
                tool.out()
                        .println(
                                "Start data scale check for work load [%d key-value pairs, 1024 bytes per key-value, %d concurrent clients]."
                                        .formatted(model.pairs(), model.clients()));
                tool.out().flush();
                double after;
                Load.Result result;
                try {
                    result = Load.ofPairs(options, model).run();
                    after = ServerMemory.bytes(session, "after");
                } finally {
                    options.cleanUp(client);
                }
                if (!reportErrors(tool, result)) {
                    throw new ExitException(ExitException.ERROR);
                }
                tool.out()
                        .println(
                                String.format(
                                        Locale.ROOT,
                                        "PASS: Approximate system memory used : %.2f MB.",
                                        (after - before) / (1 << 20)));
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }
}
