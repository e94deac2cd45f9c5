package io.jarnetes.testing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * What belongs in a test's {@link Report}: all in its own namespaces, nothing in those of other
 * tests, and elsewhere whatever has happened since its start or in the set-up of its classes.
 *
 * @param ofTests the namespaces that were made for any test
 */
record ReportScope(Set<String> own, Set<String> ofTests, Instant start, List<SetUp> setUps) {

    /** The time from a class's start until its first test. */
    record SetUp(Instant start, Instant end) {}

    /** The notes and the written revisions of a test and its set-up. */
    record Activity(List<ServerNotes.Note> notes, LongPredicate revisions) {}

    Activity activity(Function<Instant, ServerNotes.Recent> since) {
        ServerNotes.Recent test = since.apply(start);
        List<ServerNotes.Note> notes = new ArrayList<>(test.notes());
        LongPredicate revisions = revision -> revision >= test.revision();
        for (SetUp setUp : setUps) {
            ServerNotes.Recent all = since.apply(setUp.start());
            ServerNotes.Recent later = since.apply(setUp.end());
            all.notes().stream().filter(note -> !later.notes().contains(note)).forEach(notes::add);
            revisions =
                    revisions.or(
                            revision -> revision >= all.revision() && revision < later.revision());
        }
        // A report shows only the first few notes.
        notes.sort(Comparator.comparing(ServerNotes.Note::isFromControlPlane));
        return new Activity(notes.stream().filter(this::has).toList(), revisions);
    }

    boolean has(Tree object, LongPredicate revisions) {
        return own.contains(object.namespace())
                || (!isForeign(object.namespace()) && revisions.test(object.revision()));
    }

    boolean has(ServerNotes.Note note) {
        String home = note.user().replaceFirst("^system:serviceaccount:([^:]*):.*", "$1");
        return own.contains(note.namespace()) || (!isForeign(note.namespace()) && !isForeign(home));
    }

    private boolean isForeign(String namespace) {
        return ofTests.contains(namespace) && !own.contains(namespace);
    }
}
