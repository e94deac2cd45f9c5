package io.jarnetes.etcd.ctl.etcdctl.keys;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Watch;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Terminal;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** {@code etcdctl watch}. */
public final class WatchCommand {
    private final Session session;
    private final Tool tool;
    private final Options options;

    /** The flags, which can also be used in the lines of the interactive mode. */
    private record Options(
            Flag<Boolean> interactive,
            Flag<Boolean> prefix,
            Flag<Long> revision,
            Flag<Boolean> previous,
            Flag<Boolean> progress) {

        static Options declare(Flags flags) {
            Flag<Boolean> interactive = flags.bool("interactive", false, "Interactive mode");
            flags.shorthand('i', interactive);
            return new Options(
                    interactive,
                    flags.bool("prefix", false, "Watch on a prefix if prefix is set"),
                    flags.longInteger("rev", 0, "Revision to start watching"),
                    flags.bool(
                            "prev-kv",
                            false,
                            "get the previous key-value pair before the event happens"),
                    flags.bool(
                            "progress-notify",
                            false,
                            "get periodic watch progress notification from server"));
        }

        WatchCreateRequest request(List<String> keys) {
            if (keys.isEmpty()) {
                throw Session.badArguments("bad number of arguments");
            }
            if (keys.size() == 2 && prefix.get()) {
                throw Session.badArguments("`range_end` and `--prefix` are mutually exclusive");
            }
            KeyRange range =
                    keys.size() == 2
                            ? new KeyRange(keys.getFirst(), keys.get(1))
                            : prefix.get()
                                    ? KeyRange.prefix(keys.getFirst())
                                    : KeyRange.of(keys.getFirst());
            return WatchCreateRequest.newBuilder()
                    .setKey(range.keyBytes())
                    .setRangeEnd(range.endBytes())
                    .setStartRevision(revision.get())
                    .setPrevKv(previous.get())
                    .setProgressNotify(progress.get())
                    .build();
        }
    }

    private WatchCommand(Session session, Options options) {
        this.session = session;
        this.tool = session.tool();
        this.options = options;
    }

    public static void declare(Tool tool, Command command) {
        Session session = new Session(tool, command);
        WatchCommand watch = new WatchCommand(session, Options.declare(command.flags()));
        command.does(watch::run);
    }

    private void run(List<String> args) {
        String end = WatchArguments.end(tool.env());
        if (WatchArguments.key(tool.env()).isEmpty() && !end.isEmpty()) {
            throw Session.badArguments(
                    "ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END="
                            + GoQuote.ofBytes(end));
        }
        if (options.interactive().get()) {
            interactive();
        }
        List<String> words = tool.args();
        int own = words.indexOf("watch");
        WatchArguments arguments =
                WatchArguments.of(words.subList(own + 1, words.size()), args, tool.env());
        Client client = session.client();
        try (Watch watch =
                new Watch(client, options.request(arguments.keys())).endingWithoutLeader()) {
            new WatchPrinter(session, arguments.command()).print(watch);
        }
        throw new ExitException(ExitException.INTERRUPTED, "watch is canceled by the server");
    }

    /** Reads watches and progress requests line by line, until standard input ends. */
    private void interactive() {
        Client client = session.client();
        Queue<Watch> watches = new ConcurrentLinkedQueue<>();
        while (true) {
            String line = Terminal.line(tool.in());
            if (line == null) {
                throw new ExitException(
                        ExitException.INVALID_INPUT, "error reading watch request line: EOF");
            }
            List<String> words = Words.of(line);
            String first = words.isEmpty() ? "" : words.getFirst();
            switch (first) {
                case "watch" -> {
                    if (words.size() < 2 && WatchArguments.key(tool.env()).isEmpty()) {
                        complain(line, "command type or key is not provided");
                    } else {
                        start(client, watches, line, words.subList(1, words.size()));
                    }
                }
                case "progress" -> watches.forEach(Watch::requestProgress);
                case "" ->
                        tool.err()
                                .println(
                                        "Invalid command: "
                                                + line
                                                + " (watch and progress supported)");
                default -> complain(line, "only support watch");
            }
        }
    }

    private void complain(String line, String why) {
        tool.err().println("Invalid command " + line + " (" + why + ")");
    }

    private void start(Client client, Queue<Watch> watches, String line, List<String> words) {
        Flags flags = new Flags(FlagSyntax.PFLAG);
        Options own = Options.declare(flags);
        WatchArguments arguments;
        try {
            arguments = WatchArguments.of(words, flags.parse(words), tool.env());
        } catch (FlagException e) {
            throw Session.badArguments("" + e.getMessage());
        }
        WatchCreateRequest request;
        try {
            request = own.request(arguments.keys());
        } catch (ExitException e) {
            complain(line, "" + e.getMessage());
            return;
        }
        Watch watch = new Watch(client, request).endingWithoutLeader();
        watches.add(watch);
        Thread.ofPlatform()
                .daemon()
                .name("etcdctl-watch")
                .start(() -> {
                    new WatchPrinter(session, arguments.command()).print(watch);
                    watches.remove(watch);
                });
    }
}
