package io.jarnetes.base.probe;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Where servers report their events. They check {@link #isOn} before they create one. */
public final class Tap {
    private volatile @Nullable Consumer<ProbeEvent> listener;
    private volatile @Nullable RequestNotes notes;

    /** Null unless a test has asked for notes. They outlive a restart of the API server. */
    public @Nullable RequestNotes notes() {
        return notes;
    }

    public void keepNotes(RequestNotes kept) {
        notes = kept;
    }

    public boolean isOn() {
        return listener != null;
    }

    /**
     * @param only replaces any earlier listener; runs on raft's threads, so it must not block
     */
    public void listen(Consumer<ProbeEvent> only) {
        listener = only;
    }

    public void emit(ProbeEvent event) {
        Consumer<ProbeEvent> present = listener;
        if (present != null) {
            present.accept(event);
        }
    }
}
