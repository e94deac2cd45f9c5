package io.jarnetes.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The control plane's warnings, denied requests and skipped webhooks. */
final class ServerNotes {

    private static final String WARNING = "Warning: ";

    /**
     * @param kind DENIED or SKIPPED
     * @param namespace empty for a request at the cluster scope
     * @param user empty if the request was refused before its user was known
     */
    record Note(String kind, String namespace, String user, String request, String text) {
        boolean isFromControlPlane() {
            return user.matches("system:(kube-|apiserver|node:|serviceaccount:kube-system:).*");
        }
    }

    /**
     * What has happened since some time.
     *
     * @param revision the first one that was written
     * @param notes the newest comes first
     */
    record Recent(long revision, List<Note> notes) {}

    private ServerNotes() {}

    /** Asks the control plane to keep notes, and to print its warnings. */
    static void record(ServerProcess server, Duration limit) {
        server.command("record", limit);
    }

    /** Prints a line of the control plane's output if it is a warning. */
    static void showWarning(String line) {
        if (line.startsWith(WARNING)) {
            Warnings.print(line.substring(WARNING.length()));
        }
    }

    static Recent since(ServerProcess server, Instant start, Duration limit) {
        List<String> lines = server.command("notes " + start, limit);
        List<Note> notes = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split("\t", -1);
            notes.add(0, new Note(fields[0], fields[1], fields[2], fields[3], fields[4]));
        }
        return new Recent(Long.parseLong(lines.get(0)), notes);
    }
}
