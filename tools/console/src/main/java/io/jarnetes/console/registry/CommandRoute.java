package io.jarnetes.console.registry;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Commands;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The command at the bottom of the page. It gets the view's address, and nothing else, so it can't
 * be the command of something that was shown before.
 */
public record CommandRoute(Commands commands, Mirror mirror, Search search, Lookup lookup)
        implements Feature {

    /**
     * @param command null if there is none
     * @param compacted whether the page shows writes that etcd no longer has
     */
    record Answer(@Nullable String command, boolean compacted) {

        static final Answer COMPACTED = new Answer(null, true);

        static Answer of(Optional<String> command) {
            return new Answer(command.orElse(null), false);
        }
    }

    @Override
    public void addTo(Routes routes) {
        Reads.add(routes, "command", this::answer);
    }

    private Answer answer(Call address) {
        return switch (address.text("view")) {
            case "raft" -> Answer.of(commands.members());
            case "ripple" -> ripple(address);
            default -> registry(address);
        };
    }

    /** The page ignores a revision that isn't a number, such as "all". */
    private static long revision(Call address, String name) {
        return address.text(name).matches("[1-9][0-9]{0,14}") ? Reads.revision(address, name) : 0;
    }

    private Answer ripple(Call address) {
        long chosen = revision(address, "rev");
        if (chosen > 0 && !address.text("key").isEmpty()) {
            return diff(Reads.key(address), chosen, false);
        }
        State state = mirror.awaitJournal(0);
        long from = Math.max(revision(address, "from"), mirror.firstWrite());
        return new Answer(
                commands.writes(Math.max(from, state.compacted())).orElse(null),
                from < state.compacted());
    }

    private Answer registry(Call address) {
        long revision = revision(address, "rev");
        String words = address.text("q");
        // A search hides the folders, and a click on a key takes the folder out of the address.
        String prefix = words.isBlank() ? KeyText.parse(address.text("prefix")) : "";
        if (prefix.isEmpty() && !address.text("key").isEmpty()) {
            return value(address, Reads.key(address), revision);
        }
        if (prefix.isEmpty() && words.isBlank() && !address.text("usage").isEmpty()) {
            return Answer.of(commands.usage());
        }
        if (revision != 0 && revision < mirror.state().compacted()) {
            throw Reads.compacted();
        }
        return Answer.of(commands.keys(prefix, revision, search.terms(words)));
    }

    private Answer value(Call address, String key, long revision) {
        boolean fields = !address.text("fields").isEmpty();
        Lookup.Found found;
        try {
            found = lookup.find(key, revision);
        } catch (ConsoleException e) {
            if (e.code() != ConsoleException.Code.NOT_FOUND) {
                throw e;
            }
            return Answer.of(commands.object(key, revision, fields));
        }
        return switch (address.text("tab")) {
            case "raw" -> Answer.of(commands.raw(key, found.readAt()));
            case "history" -> Answer.of(commands.history(key, mirror.state().oldest()));
            case "diff" -> diff(key, found.written(), fields);
            default -> Answer.of(commands.object(key, found.readAt(), fields));
        };
    }

    private Answer diff(String key, long revision, boolean fields) {
        return revision <= mirror.awaitKeys(revision).compacted()
                ? Answer.COMPACTED
                : Answer.of(commands.diff(key, revision, fields));
    }
}
