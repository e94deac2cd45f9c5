package io.jarnetes.console.ripple;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.jarnetes.backup.writes.Author;
import io.jarnetes.backup.writes.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    /** The API server reserves a Service's address and ports before it writes the Service. */
    private static final Set<String> RESERVATIONS = Set.of("IPAddress", "RangeAllocation");

    /** The latest commands behind these writes, newest first. */
    static List<Start> latest(List<Write> oldestFirst, int limit) {
        List<List<Write>> commands = new ArrayList<>();
        Map<List<String>, List<Write>> lastOfClient = new HashMap<>();
        for (Write write : oldestFirst) {
            if (write.noise() || !write.author().lane().equals(Author.CLIENT)) {
                continue;
            }
            List<String> client = List.of(write.author().name(), write.command().session());
            List<Write> command = lastOfClient.get(client);
            if (command == null || !continues(command.getLast(), write)) {
                command = new ArrayList<>();
                commands.add(command);
                lastOfClient.put(client, command);
            }
            command.add(write);
        }
        return commands.reversed().stream().limit(limit).map(Start::of).toList();
    }

    private static boolean continues(Write last, Write next) {
        return !next.command().session().isEmpty()
                || (last.time() != null
                        && next.time() != null
                        && next.time() - last.time() <= GAP_MILLIS);
    }

    private static Start of(List<Write> command) {
        List<Write> asked =
                command.stream()
                        .filter(write ->
                                write.object() == null
                                        || !RESERVATIONS.contains(write.object().kind()))
                        .toList();
        List<Write> writes = asked.isEmpty() ? command : asked;
        long objects = writes.stream().map(Write::key).distinct().count();
        return new Start(writes.getFirst(), command.getFirst().revision(), objects - 1);
    }
}
