package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.ctl.command.ExitException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code exec-watch KEY -- PROGRAM}: runs a program for each change, which is described in
 * environment variables.
 */
final class ExecWatchCommand implements Command {
    private @Nullable Flag<Boolean> recursive;
    private @Nullable Flag<Long> after;

    @Override
    public String name() {
        return "exec-watch";
    }

    @Override
    public void declare(Flags flags) {
        recursive = flags.bool("recursive", false, "");
        flags.shorthand('r', recursive);
        after = flags.longInteger("after-index", 0, "");
    }

    @Override
    public int run(V2Commands tool, List<String> words) {
        if (words.size() < 2) {
            throw new ExitException(
                    ExitException.BAD_ARGS, "Error:  key and command to exec required");
        }
        tool.host().endless().run();
        KeyWatch watch =
                new KeyWatch(
                        tool,
                        words.getFirst(),
                        Objects.requireNonNull(recursive).get(),
                        Objects.requireNonNull(after).get());
        while (true) {
            Answer answer = watch.next();
            Node node = answer.node();
            if (node == null) {
                continue;
            }
            if (node.isDirectory()) {
                tool.err().println("Ignored dir " + node.key() + " change");
                continue;
            }
            Map<String, String> env = new LinkedHashMap<>();
            env.put("ETCD_WATCH_ACTION", answer.action());
            env.put("ETCD_WATCH_MODIFIED_INDEX", "" + node.number("modifiedIndex"));
            env.put("ETCD_WATCH_KEY", node.key());
            env.put("ETCD_WATCH_VALUE", node.value());
            if (!tool.host().programs().run(words.subList(1, words.size()), env)) {
                return ExitException.ERROR;
            }
        }
    }
}
