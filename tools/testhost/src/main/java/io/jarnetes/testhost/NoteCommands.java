package io.jarnetes.testhost;

import io.jarnetes.base.probe.RequestNotes;
import io.jarnetes.base.probe.Tap;
import io.jarnetes.cluster.text.UserException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/** The commands {@code record} and {@code notes} of the {@link Owner}. */
final class NoteCommands {

    private NoteCommands() {}

    static void record(Tap tap, PrintStream out) {
        tap.keepNotes(
                new RequestNotes(
                        InstantSource.system(),
                        warning -> {
                            out.println("Warning: " + warning);
                            out.flush();
                        }));
    }

    /** Returns the first revision since a time, and then a line for each note. */
    static List<String> notes(Tap tap, String since) {
        RequestNotes notes = tap.notes();
        if (notes == null) {
            throw new UserException("nothing is noted before the command record");
        }
        Instant start;
        try {
            start = Instant.parse(since);
        } catch (DateTimeParseException e) {
            throw new UserException("needs a time, such as 2026-01-31T12:00:00Z", e);
        }
        List<String> lines = new ArrayList<>();
        lines.add(Long.toString(notes.firstRevisionSince(start)));
        for (RequestNotes.Note note : notes.since(start)) {
            lines.add(
                    String.join(
                            "\t",
                            note.kind().name(),
                            note.namespace(),
                            note.user(),
                            note.request(),
                            note.text()));
        }
        return lines;
    }
}
