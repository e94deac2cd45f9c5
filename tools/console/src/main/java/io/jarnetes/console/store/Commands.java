package io.jarnetes.console.store;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.text.Utf8;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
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

    public Optional<String> keys(String prefix, long revision, List<Term> searched) {
        String filters =
                searched.stream().map(term -> " | " + term.grep()).collect(Collectors.joining());
        Optional<String> live = etcdctl("get --prefix --keys-only" + at(revision), prefix, filters);
        // `registry ls` knows only the present, and its table has more columns for a search to
        // match.
        boolean listed = revision == 0 && searched.isEmpty() && (prefix + "/").startsWith("/");
        return live.or(() ->
                listed
                        ? own("ls " + KeyText.argument(prefix.isEmpty() ? "/" : prefix))
                        : Optional.empty());
    }

    public Optional<String> object(String key, long revision, boolean managedFields) {
        return registry("get", key, at(revision) + shown(managedFields))
                .or(() -> etcdctl("get" + at(revision), key, ""));
    }

    public Optional<String> raw(String key, long revision) {
        return etcdctl("get --print-value-only" + at(revision), key, " | od -A x -t x1 -c");
    }

    public Optional<String> history(String key, long oldest) {
        return registry("history", key, "").or(() -> etcdctl("watch" + at(oldest), key, ""));
    }

    /** What the write at this revision has changed. */
    public Optional<String> diff(String key, long revision, boolean managedFields) {
        long before = Math.max(1, revision - 1);
        return registry("diff", key, " " + before + " " + revision + shown(managedFields))
                .or(() ->
                        etcdctl("get" + at(before), key, "; ")
                                .flatMap(first ->
                                        etcdctl("get" + at(revision), key, "").map(first::concat)));
    }

    public Optional<String> writes(long from) {
        return etcdctl("watch --prefix" + at(from), "", "");
    }

    public Optional<String> usage() {
        return own("du");
    }

    public Optional<String> members() {
        return Optional.ofNullable(etcdctlFlags)
                .map(flags ->
                        program
                                + " etcdctl"
                                + words(flags)
                                + " endpoint status --cluster -w table");
    }

    /** etcdctl refuses {@code --endpoints} where the variable is set, as it is in all lessons. */
    public String moveLeader(String leader, long target) {
        List<String> flags =
                Objects.requireNonNullElse(etcdctlFlags, List.<String>of()).stream()
                        .filter(flag -> !flag.startsWith("--endpoints="))
                        .toList();
        return "ETCDCTL_ENDPOINTS=%s %s etcdctl%s move-leader %x"
                .formatted(quoted(leader), program, words(flags), target);
    }

    private Optional<String> registry(String verb, String key, String rest) {
        return key.startsWith("/registry/")
                ? own(verb + " " + KeyText.argument(key) + rest)
                : Optional.empty();
    }

    private Optional<String> own(String words) {
        return program.isEmpty()
                ? Optional.empty()
                : Optional.of(program + " registry " + words + words(registryFlags));
    }

    private Optional<String> etcdctl(String verb, String key, String rest) {
        boolean likeFlag = key.startsWith("-");
        // No argument can hold a zero byte. After "--", `watch` expects a program to run.
        if (etcdctlFlags == null
                || key.contains("\0")
                || !KeyText.canQuote(key)
                || (likeFlag && verb.startsWith("watch"))) {
            return Optional.empty();
        }
        return Optional.of(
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
        return flags.stream().map(flag -> " " + quoted(flag)).collect(Collectors.joining());
    }

    private static String quoted(String text) {
        return KeyText.quoted(Utf8.encode(text));
    }

    private static String at(long revision) {
        return revision == 0 ? "" : " --rev=" + revision;
    }

    private static String shown(boolean managedFields) {
        return managedFields ? " --show-managed-fields" : "";
    }
}
