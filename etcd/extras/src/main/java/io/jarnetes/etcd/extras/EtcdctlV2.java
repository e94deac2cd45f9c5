package io.jarnetes.etcd.extras;

import io.jarnetes.etcd.ctl.etcdctl.session.ChildExit;
import io.jarnetes.etcd.ctl.etcdctl.session.Terminal;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.extras.v2ctl.Host;
import io.jarnetes.etcd.extras.v2ctl.V2Commands;
import java.util.List;
import java.util.Map;

/** {@code ETCDCTL_API=2 etcdctl}. */
public final class EtcdctlV2 {
    private EtcdctlV2() {}

    /** Runs a command; returns its exit status. */
    public static int run(Tool tool) {
        return new V2Commands(
                        new Host(
                                tool.env(),
                                () -> Terminal.all(tool),
                                prompt -> Terminal.password(tool, prompt),
                                (words, env) -> isRun(tool, words, env),
                                () -> tool.stop().handle().thenRun(() -> tool.stop().end(0)),
                                tool.out(),
                                tool.err(),
                                // From 3.6 on, etcdctl has no API v2, so the newest release of 3.5
                                // is used.
                                "3.5.30"))
                .run(tool.args());
    }

    private static boolean isRun(Tool tool, List<String> words, Map<String, String> env) {
        ChildExit exit = ChildExit.run(tool, words, env);
        if (!exit.found()) {
            tool.err().println(exit.problem());
        }
        return exit.found();
    }
}
