package io.jarnetes.launcher.components;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.EtcdProgram;
import org.jspecify.annotations.Nullable;

/**
 * The program {@code etcd} for all members of one control plane. They share event loops, so that
 * heartbeats and their answers wake fewer threads. Waking threads is most of what an idle cluster
 * costs.
 */
public final class EtcdMembers implements Program, AutoCloseable {
    private static final int LOOP_THREADS = 2;

    private @Nullable EtcdRuntime runtime;

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        return new EtcdProgram(runtime(), new EtcdExtras()).run(invocation);
    }

    /** The first member creates it, so that the other components don't wait for Netty to load. */
    private synchronized EtcdRuntime runtime() {
        if (runtime == null) {
            runtime = EtcdRuntime.create(LOOP_THREADS);
        }
        return runtime;
    }

    /** Call this only after all members have stopped. */
    @Override
    public synchronized void close() {
        if (runtime != null) {
            runtime.close();
        }
    }
}
