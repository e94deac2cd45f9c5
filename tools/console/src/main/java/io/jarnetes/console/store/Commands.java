package io.jarnetes.console.store;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.text.Shell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command lines that show the same as the page does. Keys have a char for each byte, and
 * revision 0 is the present.
 *
 * @param program how the user calls this program, already quoted; empty if no command can read the
 *     store, as with a pipe
 * @param registryFlags by which {@code jarnetes registry} finds the store; never a password
 * @param etcdctlFlags the same for etcdctl; null for a backup, which etcdctl can't read
 */
public record Commands(
        String program, List<String> registryFlags, @Nullable List<String> etcdctlFlags) {

    public List<String> keys(String prefix, long revision, List<Term> searched) {
        String filters =
                searched.stream().map(term -> " | " + term.grep()).collect(Collectors.joining());
        return etcdctl("get --prefix --keys-only" + at(revision), prefix, filters).toList();
    }

    public List<String> object(String key, long revision, boolean managedFields) {
        return Stream.concat(
                        registry("get", key, at(revision) + shown(managedFields)),
                        etcdctl("get" + at(revision), key, ""))
                .toList();
    }

    public List<String> raw(String key, long revision) {
        return etcdctl("get --print-value-only" + at(revision), key, " | od -A x -t x1 -c")
                .toList();
    }

    public List<String> history(String key, long oldest) {
        return Stream.concat(registry("history", key, ""), etcdctl("watch" + at(oldest), key, ""))
                .toList();
    }

    public List<String> diff(String key, long from, long to, boolean managedFields) {
        List<String> ofObject =
                registry("diff", key, " " + from + " " + to + shown(managedFields)).toList();
        return ofObject.isEmpty()
                ? Stream.of(from, to)
                        .flatMap(revision -> etcdctl("get" + at(revision), key, ""))
                        .toList()
                : ofObject;
    }

    public List<String> writes(long from) {
        return etcdctl("watch --prefix" + at(from), "", "").toList();
    }

    public List<String> usage() {
        return program.isEmpty()
                ? List.of()
                : List.of(program + " registry du" + words(registryFlags));
    }

    private Stream<String> registry(String verb, String key, String rest) {
        if (program.isEmpty() || !key.startsWith("/registry/") || KeyText.of(key).contains("\\")) {
            return Stream.of();
        }
        return Stream.of(
                program
                        + " registry "
                        + verb
                        + " "
                        + KeyText.quoted(key)
                        + rest
                        + words(registryFlags));
    }

    private Stream<String> etcdctl(String verb, String key, String rest) {
        boolean likeFlag = key.startsWith("-");
        // No argument can hold a zero byte. After "--", `watch` expects a program to run.
        if (etcdctlFlags == null || key.contains("\0") || (likeFlag && verb.startsWith("watch"))) {
            return Stream.of();
        }
        return Stream.of(
                program
                        + " etcdctl"
                        + words(etcdctlFlags)
                        + " "
                        + verb
                        + (likeFlag ? " -- " : " ")
                        + KeyText.quoted(key)
                        + rest);
    }

    private static String words(List<String> flags) {
        return flags.isEmpty() ? "" : " " + Shell.line(flags);
    }

    private static String at(long revision) {
        return revision == 0 ? "" : " --rev=" + revision;
    }

    private static String shown(boolean managedFields) {
        return managedFields ? " --show-managed-fields" : "";
    }
}
