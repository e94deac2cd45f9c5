package io.jarnetes.base.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestNotesTest {

    private final List<String> warnings = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final RequestNotes notes = new RequestNotes(() -> now, warnings::add);

    private static RequestNotes.Note note(String text) {
        return new RequestNotes.Note(RequestNotes.Kind.DENIED, "shop", "jane", "get pods", text);
    }

    @Test
    void notesAndWritesAreFoundByTheirTime() {
        notes.add(note("repeated"));
        notes.add(note("old"));
        notes.stored(5);
        now = now.plusNanos(1);
        assertThat(notes.firstRevisionSince(now)).isEqualTo(Long.MAX_VALUE);
        notes.add(note("repeated"));
        notes.stored(7);
        notes.stored(6);
        assertThat(notes.since(now)).containsExactly(note("repeated"));
        assertThat(notes.since(Instant.EPOCH)).containsExactly(note("old"), note("repeated"));
        assertThat(notes.firstRevisionSince(now)).isEqualTo(6);
    }

    @Test
    void aFloodIsBounded() {
        for (int i = 0; i <= RequestNotes.MAX_NOTES; i++) {
            notes.add(note("text " + i));
            notes.warn("topic " + i / 2, "text\n" + i);
        }
        assertThat(notes.since(now)).hasSize(RequestNotes.MAX_NOTES).startsWith(note("text 1"));
        assertThat(warnings)
                .hasSize(RequestNotes.MAX_WARNINGS + 1)
                .startsWith("text 0", "text 2")
                .endsWith("further warnings are left out");
        assertThat(note("a\tb\n".repeat(9_000)).text()).hasSize(1_000).startsWith("a b a");
    }
}
