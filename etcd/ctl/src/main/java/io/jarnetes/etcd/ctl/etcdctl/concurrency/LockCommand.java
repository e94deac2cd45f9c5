package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.keys.KeyReplies;
import io.jarnetes.etcd.ctl.etcdctl.session.ChildExit;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.util.List;
import java.util.Map;

/** {@code etcdctl lock}: holds a lock until a signal arrives, or while a command runs. */
public final class LockCommand {
    private static final int TTL_SECONDS = 10;

    private LockCommand() {}

    public static void declare(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Integer> ttl = command.flags().integer("ttl", TTL_SECONDS, "timeout for session");
        command.does(args -> {
            if (args.isEmpty()) {
                throw Session.badArguments(
                        "lock takes a lock name argument and an optional command to execute");
            }
            try (Client client = session.client();
                    Turn turn = new Turn(client, args.getFirst(), Math.max(1, ttl.get()))) {
                Signals signals = new Signals(tool);
                hold(session, turn, signals, args.subList(1, args.size()));
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }

    private static void hold(Session session, Turn turn, Signals signals, List<String> command) {
        long revision = turn.await("");
        if (revision == 0 || turn.isLost()) {
            throw new ExitException("mutex: session is expired");
        }
        if (!command.isEmpty()) {
            run(session, turn, signals, command, revision);
            return;
        }
        RangeResponse own = turn.get();
        if (own.getKvsCount() == 0) {
            throw new ExitException("lock lost on init");
        }
        session.show(new KeyReplies.Got(own, false));
        signals.await();
        if (turn.isLost()) {
            throw new ExitException("session expired");
        }
        turn.leave();
    }

    /** As with upstream, the command runs to its end even if the lock is lost. */
    private static void run(
            Session session, Turn turn, Signals signals, List<String> command, long revision) {
        turn.stopInterrupting();
        ChildExit done =
                ChildExit.run(
                        session.tool(),
                        command,
                        Map.of("ETCD_LOCK_KEY", turn.key(), "ETCD_LOCK_REV", "" + revision));
        try {
            if (signals.came()) {
                turn.leave();
            } else {
                turn.leavePatiently();
            }
        } catch (ClientException e) {
            if (done.status() == 0) {
                throw e;
            }
        }
        if (done.status() != 0) {
            throw new ExitException(done.status(), done.problem());
        }
    }
}
