package io.jarnetes.etcd.ctl.etcdctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.command.Runner;
import io.jarnetes.etcd.ctl.etcdctl.session.Compatibility;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import java.io.BufferedOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;

/** The program {@code etcdctl}. */
public final class EtcdctlProgram implements Program {
    private static final int OUT_BYTES = 1 << 16;

    /** The exit status that shells report for a program that was ended by SIGPIPE. */
    private static final int BROKEN_PIPE = 141;

    private final InputStream in;
    private final ToIntFunction<Tool> v2;

    /** A program without API v2. */
    public EtcdctlProgram(InputStream in) {
        this(
                in,
                tool -> {
                    tool.err().println("ETCDCTL_API=2 needs the module etcd-extras");
                    return 1;
                });
    }

    /**
     * @param in standard input
     * @param v2 runs a command with {@code ETCDCTL_API=2}, and returns its exit status
     */
    public EtcdctlProgram(InputStream in, ToIntFunction<Tool> v2) {
        this.in = in;
        this.v2 = v2;
    }

    @Override
    public String name() {
        return "etcdctl";
    }

    @Override
    public int run(Invocation invocation) {
        List<String> args = RawArguments.of(invocation.args());
        CompletableFuture<Integer> status = new CompletableFuture<>();
        CheckedOutput checked =
                new CheckedOutput(invocation.out(), () -> status.complete(BROKEN_PIPE));
        OutputGate outGate = new OutputGate(new BufferedOutputStream(checked, OUT_BYTES));
        OutputGate errGate = new OutputGate(invocation.err());
        PrintStream out = new PrintStream(outGate, false, ISO_8859_1);
        PrintStream err = new PrintStream(errGate, true, ISO_8859_1);
        Tool.Stop stop = new Tool.Stop(invocation, status);
        Tool tool =
                new Tool(
                        args,
                        invocation.env(),
                        in,
                        out,
                        err,
                        stop,
                        Compatibility.of(args, invocation.env()),
                        invocation.warnings());
        Invocation own =
                new Invocation(
                        args,
                        invocation.env(),
                        out,
                        err,
                        invocation.stop(),
                        invocation.time(),
                        invocation.warnings(),
                        why -> invocation.failures().accept(why.worded(Bytes.text(why.text()))));
        // Reads of standard input and of files can't be interrupted, so the program ends without
        // waiting for this thread.
        Thread worker =
                Thread.ofPlatform()
                        .daemon()
                        .name("etcdctl")
                        .start(() -> {
                            try {
                                status.complete(
                                        "2".equals(tool.env().get("ETCDCTL_API"))
                                                ? v2.applyAsInt(tool)
                                                : new Runner(
                                                                Commands.root(tool),
                                                                own,
                                                                tool.at37()
                                                                        ? new GroupedUsageStyle()
                                                                        : new EtcdUsageStyle(tool))
                                                        .run());
                            } catch (Exception | Error e) {
                                status.completeExceptionally(e);
                            }
                        });
        stop.asked()
                .thenRun(() -> {
                    if (!stop.isHandled()) {
                        status.complete(Tool.Stop.INTERRUPTED);
                    }
                });
        try {
            return status.join();
        } finally {
            // Drop further output, because the command may still print errors about being
            // interrupted.
            outGate.shut();
            errGate.shut();
            worker.interrupt();
            if (stop.asked().isDone()) {
                stop.closeClients();
            }
        }
    }
}
