package io.jarnetes.etcd.extras.v2ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.JsonReader;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A command with subcommands, for members, users or roles. */
abstract class GroupCommand implements Command {
    static final int OK = 200;
    static final int CREATED = 201;

    private static final int UNKNOWN_COMMAND = 3;

    private final String name;
    private final Map<String, String> summaries;

    /**
     * @param summaries the subcommands with their descriptions
     */
    GroupCommand(String name, Map<String, String> summaries) {
        this.name = name;
        this.summaries = summaries;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public void declare(Flags flags) {}

    @Override
    public final int run(V2Commands tool, List<String> words) {
        if (words.isEmpty()) {
            tool.out().print(usage());
            return 0;
        }
        String what = words.getFirst();
        if (!summaries.containsKey(what)) {
            tool.err().println("No help topic for '" + what + "'");
            return UNKNOWN_COMMAND;
        }
        run(tool, what, words.subList(1, words.size()));
        return 0;
    }

    private String usage() {
        return "NAME:\n   etcdctl "
                + name
                + " - "
                + Catalog.summary(name)
                + "\n\nUSAGE:\n   etcdctl "
                + name
                + " command [command options] [arguments...]\n\n"
                + Catalog.listed(summaries)
                + "\nOPTIONS:\n   --help, -h  show help\n   \n";
    }

    abstract void run(V2Commands tool, String what, List<String> words);

    static void requireNone(List<String> words) {
        if (!words.isEmpty()) {
            throw new ExitException("No arguments accepted");
        }
    }

    /** The only argument; fails unless there is exactly one. */
    static String only(List<String> words, String complaint) {
        if (words.size() != 1) {
            throw new ExitException(complaint);
        }
        return words.getFirst();
    }

    /**
     * The body of a response that has one of these statuses.
     *
     * @throws ExitException with the member's message, or with the status if there is none
     */
    static Map<?, ?> accepted(WholeResponse response, Integer... statuses) {
        Map<?, ?> fields = fields(response);
        if (!List.of(statuses).contains(response.status())) {
            throw new ExitException(
                    fields.get("message") instanceof String message
                            ? message
                            : "unexpected status code " + response.status());
        }
        return fields;
    }

    private static Map<?, ?> fields(WholeResponse response) {
        try {
            return JsonReader.read(response.text(ISO_8859_1)) instanceof Map<?, ?> map
                    ? map
                    : Map.of();
        } catch (IllegalArgumentException e) {
            return Map.of();
        }
    }

    static String text(Map<?, ?> fields, String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    /** The strings in a list. For objects in it, the value of the field {@code name}. */
    static List<String> texts(@Nullable Object list, String name) {
        return list instanceof List<?> items
                ? items.stream()
                        .map(item -> item instanceof Map<?, ?> map ? text(map, name) : "" + item)
                        .toList()
                : List.of();
    }
}
