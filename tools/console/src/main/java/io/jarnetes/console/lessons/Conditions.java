package io.jarnetes.console.lessons;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Judges the conditions of one check. Keys are read from the member that has applied the most, so
 * that a check works without a quorum.
 */
final class Conditions implements AutoCloseable {
    private static final int MAX_SHOWN_CHARS = 80;
    private static final Pattern NEEDS_LOGIN =
            Pattern.compile(
                    "etcdserver: (permission denied|user name is empty|user name not found)");

    private final Cluster cluster;
    private final Predicate<String> wasDeleted;
    private final StoredValues values;
    private final Language language;
    private final List<Cluster.Member> members;
    private @Nullable MemberReader reader;

    /** Ends a condition with its reason. */
    private static final class Unmet extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unmet(String reason) {
            super(reason, null, false, false);
        }
    }

    Conditions(
            Cluster cluster, Predicate<String> wasDeleted, StoredValues values, Language language) {
        this.wasDeleted = wasDeleted;
        this.cluster = cluster;
        this.values = values;
        this.language = language;
        members = cluster.members(true);
    }

    Optional<String> whyNot(List<String> words) {
        try {
            judge(words.getFirst(), words.get(1), words.subList(2, words.size()));
            return Optional.empty();
        } catch (Unmet e) {
            return Optional.ofNullable(e.getMessage());
        } catch (ClientException e) {
            return Optional.of(Reason.NO_ANSWER.in(language, e.explanation()));
        }
    }

    private void judge(String kind, String subject, List<String> rest) {
        switch (kind) {
            case "exists" -> stored(subject);
            case "absent" ->
                    require(reader().value(subject, 0).isEmpty(), Reason.STILL_THERE, subject);
            case "deleted" -> deleted(subject);
            case "value" -> value(subject, String.join(" ", rest));
            case "field" -> field(subject, rest.getFirst(), rest.get(1));
            case "newer" ->
                    require(
                            created(subject).compareTo(created(rest.getFirst())) > 0,
                            Reason.NOT_REPLACED,
                            subject);
            case "count" -> count(subject, Long.parseLong(rest.getFirst()));
            case "revision" -> revision(Long.parseLong(subject));
            case "term" ->
                    require(
                            status(newest()).term() >= Long.parseLong(subject),
                            Reason.NOT_RESTARTED);
            case "compacted" -> compacted(subject);
            case "smaller" -> smaller(Long.parseLong(subject));
            case "members" -> members(Integer.parseInt(subject));
            case "removed" -> require(find(subject).isEmpty(), Reason.STILL_MEMBER, subject);
            case "up" -> require(status(named(subject)).leader() != 0, Reason.LEADERLESS, subject);
            case "down" -> down(named(subject));
            case "leader" ->
                    require(
                            status(newest()).leader() == named(subject).id(),
                            Reason.NOT_LEADER,
                            subject);
            case "alarm" -> require(hasAlarm(subject), Reason.NO_ALARM, subject);
            case "no-alarm" -> require(!hasAlarm(subject), Reason.ALARM, subject);
            case "auth" -> auth(subject.equals("on"));
            default -> throw new IllegalStateException("checks.txt has no condition " + kind);
        }
    }

    private void require(boolean holds, Reason reason, Object... details) {
        if (!holds) {
            throw unmet(reason, details);
        }
    }

    private Unmet unmet(Reason reason, Object... details) {
        return new Unmet(reason.in(language, details));
    }

    // Keys

    private byte[] stored(String key) {
        return reader().value(key, 0).orElseThrow(() -> unmet(Reason.MISSING, key));
    }

    private void deleted(String prefix) {
        count(prefix, 0);
        require(wasDeleted.test(prefix), Reason.NOT_DELETED, prefix);
    }

    /**
     * @param what a revision, or a key, of which only the last write may be left
     */
    private void compacted(String what) {
        long revision =
                what.startsWith("/")
                        ? reader().stored(what, 0)
                                        .orElseThrow(() -> unmet(Reason.MISSING, what))
                                        .revision()
                                - 1
                        : Long.parseLong(what);
        require(isCompacted(revision), Reason.NOT_COMPACTED, revision);
    }

    private void value(String key, String wanted) {
        String found = new String(stored(key), StandardCharsets.UTF_8);
        require(found.equals(wanted), Reason.OTHER_VALUE, key, shown(found), wanted);
    }

    /** A list's element may be chosen by its type, as in {@code status.conditions.Ready.status}. */
    private void field(String key, String path, String wanted) {
        JsonNode node = object(key, stored(key));
        for (String name : path.split("\\.", -1)) {
            node =
                    node.valueStream()
                            .filter(each -> each.path("type").stringValue("").equals(name))
                            .findFirst()
                            .orElse(node.path(name));
        }
        String found = node.isValueNode() ? node.asString() : "";
        boolean enough =
                wanted.endsWith("+") && node.asLong(0) >= Long.parseLong(wanted.replace("+", ""));
        require(
                enough || found.equals(wanted),
                Reason.OTHER_FIELD,
                key,
                path,
                shown(found),
                wanted);
    }

    private String created(String key) {
        return object(key, stored(key)).at("/metadata/creationTimestamp").stringValue("");
    }

    private JsonNode object(String key, byte[] value) {
        try {
            return Optional.ofNullable(values.read(key, value).object()).orElseThrow();
        } catch (RuntimeException e) {
            throw unmet(Reason.NOT_AN_OBJECT, key);
        }
    }

    private static String shown(String text) {
        return text.length() <= MAX_SHOWN_CHARS ? text : text.substring(0, MAX_SHOWN_CHARS) + "…";
    }

    private void count(String prefix, long wanted) {
        long found = reader().count(prefix);
        require(found == wanted, Reason.OTHER_COUNT, prefix, found, wanted);
    }

    private void revision(long least) {
        long found = status(newest()).revision();
        require(found >= least, Reason.TOO_FEW_WRITES, found, least);
    }

    private boolean isCompacted(long revision) {
        revision(revision);
        try {
            reader().value("any", revision);
            return false;
        } catch (ClientException e) {
            if (!e.text().contains("compacted")) {
                throw e;
            }
            return true;
        }
    }

    private void smaller(long limit) {
        long found = status(newest()).databaseBytes();
        require(found < limit, Reason.TOO_LARGE, found, limit);
    }

    // Members

    private void members(int wanted) {
        newest();
        require(members.size() == wanted, Reason.OTHER_MEMBERS, members.size(), wanted);
    }

    private void down(Cluster.Member member) {
        require(member.status() == null || member.status().leader() == 0, Reason.UP, member.name());
    }

    private boolean hasAlarm(String type) {
        return status(newest()).errors().stream().anyMatch(error -> error.contains(type));
    }

    private void auth(boolean wanted) {
        require(isAuthEnabled() == wanted, wanted ? Reason.AUTH_OFF : Reason.AUTH_ON);
    }

    /** A console without a login learns of it by being refused. */
    private boolean isAuthEnabled() {
        try {
            return members.stream().anyMatch(member -> needsLogin(member.error()))
                    || reader().isAuthEnabled();
        } catch (ClientException e) {
            if (!needsLogin(e.text())) {
                throw e;
            }
            return true;
        }
    }

    private static boolean needsLogin(@Nullable String error) {
        return error != null && NEEDS_LOGIN.matcher(error).matches();
    }

    private Optional<Cluster.Member> find(String name) {
        newest();
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    private Cluster.Member named(String name) {
        return find(name).orElseThrow(() -> unmet(Reason.NO_MEMBER, name));
    }

    private MemberReader.Status status(Cluster.Member member) {
        return Optional.ofNullable(member.status())
                .orElseThrow(() -> unmet(Reason.DOWN, member.name()));
    }

    /** Fails the condition if no member answers. */
    private Cluster.Member newest() {
        return members.stream()
                .filter(member -> member.status() != null)
                .max(Comparator.comparingLong(member -> status(member).applied()))
                .orElseThrow(
                        () -> unmet(Reason.NO_ANSWER, String.valueOf(members.getFirst().error())));
    }

    private MemberReader reader() {
        if (reader == null) {
            reader = cluster.connect(Objects.requireNonNull(newest().endpoint()));
        }
        return reader;
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
