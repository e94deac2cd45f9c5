package io.jarnetes.console.ripple;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.jarnetes.backup.writes.Author;
import io.jarnetes.backup.writes.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One command of a client, where Ripple can start.
 *
 * @param write the first write of the object that the command is about
 * @param from the revision of the command's first write
 * @param others how many other objects the command wrote
 */
record Start(@JsonUnwrapped Write write, long from, long others) {
    /** Without kubectl's session, a client's writes that are this close count as one command. */
    private static final long GAP_MILLIS = 500;

    /** The same for writes from etcd's history, whose only clock is the objects' coarse times. */
    private static final long STAMP_GAP_MILLIS = 2000;

    /** The API server reserves a Service's address and ports before it writes the Service. */
    private static final Set<String> RESERVATIONS = Set.of("IPAddress", "RangeAllocation");

    /** The latest commands behind these writes, newest first. */
    static List<Start> latest(List<Write> oldestFirst, int limit) {
        List<List<Write>> commands = new ArrayList<>();
        Map<List<String>, List<Write>> lastOfClient = new HashMap<>();
        Map<List<String>, @Nullable Long> clockOfClient = new HashMap<>();
        // A deletion has no time, but the Leases around it are renewed every two seconds.
        Long clock = null;
        for (Write write : oldestFirst) {
            if (write.stamp() != null && (clock == null || write.stamp() > clock)) {
                clock = write.stamp();
            }
            if (write.noise() || !write.author().lane().equals(Author.CLIENT)) {
                continue;
            }
            List<String> client = client(write);
            List<Write> command = lastOfClient.get(client);
            Long before = clockOfClient.put(client, clock);
            boolean soon = before != null && clock != null && clock - before <= STAMP_GAP_MILLIS;
            if (command == null || !continues(command.getLast(), write, soon)) {
                command = new ArrayList<>();
                commands.add(command);
                lastOfClient.put(client, command);
            }
            command.add(write);
        }
        return commands.reversed().stream().limit(limit).map(Start::of).toList();
    }

    private static List<String> client(Write write) {
        Author author = write.author();
        return List.of(
                author.caller().isEmpty() ? author.name() : author.caller(),
                write.command().session());
    }

    /**
     * @param soon whether it follows closely by the objects' own times
     */
    private static boolean continues(Write last, Write next, boolean soon) {
        if (!next.command().session().isEmpty()) {
            return true;
        }
        return last.time() == null || next.time() == null
                ? soon
                : next.time() - last.time() <= GAP_MILLIS;
    }

    /** Admission also counts a new object in its ResourceQuota first. */
    private static boolean isReservation(Write write) {
        String kind = write.object() == null ? "" : write.object().kind();
        return RESERVATIONS.contains(kind)
                || (kind.equals("ResourceQuota") && write.changed().equals(List.of("status.used")));
    }

    private static Start of(List<Write> command) {
        List<Write> asked = command.stream().filter(write -> !isReservation(write)).toList();
        List<Write> writes = asked.isEmpty() ? command : asked;
        long objects = writes.stream().map(Write::key).distinct().count();
        return new Start(writes.getFirst(), command.getFirst().revision(), objects - 1);
    }
}
