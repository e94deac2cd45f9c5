package io.jarnetes.console.raft;

import io.jarnetes.base.probe.ProbeEvent.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows which messages were sent and haven't arrived. The members' states can't tell that: a leader
 * that stops still hands over, and a cut connection delivers what it has held back.
 */
final class Deliveries {

    private static final int MAX_UNDELIVERED = 4096;

    private record Sent(long seq, Message message) {}

    private final Deque<Sent> undelivered = new ArrayDeque<>();

    void add(long seq, Message message) {
        if (message.sent()) {
            if (undelivered.size() == MAX_UNDELIVERED) {
                undelivered.removeFirst();
            }
            undelivered.addLast(new Sent(seq, message));
            return;
        }
        // Of equal messages, the earlier ones were repeated because they were lost.
        for (Iterator<Sent> each = undelivered.descendingIterator(); each.hasNext(); ) {
            if (isSame(each.next().message(), message)) {
                each.remove();
                return;
            }
        }
    }

    private static boolean isSame(Message sent, Message received) {
        return sent.own() == received.peer()
                && sent.peer() == received.own()
                && sent.index() == received.index()
                && sent.term() == received.term()
                && sent.entries() == received.entries()
                && sent.reject() == received.reject()
                && sent.type().equals(received.type());
    }

    /** The numbers of their events. */
    Set<Long> undelivered() {
        return undelivered.stream().map(Sent::seq).collect(Collectors.toSet());
    }
}
