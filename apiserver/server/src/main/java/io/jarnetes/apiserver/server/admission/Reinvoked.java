package io.jarnetes.apiserver.server.admission;

import io.jarnetes.apiserver.json.tree.Semantic;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps track of which webhooks or policies want to be called again, and which of them have to be.
 */
public final class Reinvoked {

    private final Set<String> willing = new HashSet<>();
    private final Set<String> due = new HashSet<>();
    private @Nullable ObjectNode last;

    /** Begins a round; other plugins may have changed the object since the last one. */
    public void begin(Reinvocation rounds, @Nullable ObjectNode object) {
        if (rounds.again() && last != null && object != null && !Semantic.equal(last, object)) {
            changed();
        }
    }

    public void end(@Nullable ObjectNode object) {
        last = object == null ? null : object.deepCopy();
    }

    /** Notes that the object has changed, so that all who want to are called again. */
    public void changed() {
        due.addAll(willing);
        willing.clear();
    }

    /** Notes who has been called and wants to be called again after a change. */
    public void add(String who) {
        willing.add(who);
    }

    public boolean isDue(String who) {
        return due.contains(who);
    }
}
