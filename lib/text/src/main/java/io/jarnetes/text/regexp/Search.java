package io.jarnetes.text.regexp;

import io.jarnetes.text.regexp.Instructions.Fork;
import io.jarnetes.text.regexp.Instructions.Instruction;
import io.jarnetes.text.regexp.Instructions.Read;
import io.jarnetes.text.regexp.Instructions.Require;

/**
 * Follows all ways through a program at once, one character at a time (Pike's algorithm). The ways
 * are ordered by preference, so the result is the one that backtracking would find first.
 */
final class Search {
    private final Instructions program;
    private final String text;
    private final int[] pending;

    /** The round in which each instruction was last reached; only its first visitor continues. */
    private final long[] reached;

    private long round;
    private Ways current;
    private Ways next;
    private int start;
    private int end;

    /** For each way, the instruction at which it waits and the position at which it began. */
    private static final class Ways {
        final int[] places;
        final int[] starts;
        int count;

        Ways(int capacity) {
            places = new int[capacity];
            starts = new int[capacity];
        }
    }

    Search(Instructions program, String text) {
        this.program = program;
        this.text = text;
        this.pending = new int[program.size() + 1];
        this.reached = new long[program.size()];
        this.current = new Ways(program.size());
        this.next = new Ways(program.size());
    }

    /**
     * Looks for the leftmost match from a position on.
     *
     * @param any whether any match will do
     */
    boolean find(int from, boolean any) {
        boolean found = false;
        beginRound();
        for (int at = from; at <= text.length(); at = after(at)) {
            if (!found) {
                follow(0, at, at);
            }
            beginRound();
            found |= step(at);
            if (found && (any || next.count == 0)) {
                break;
            }
        }
        return found;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    /** The position after a character; at the end of the text, one beyond it. */
    int after(int at) {
        return at + (at < text.length() ? Character.charCount(text.codePointAt(at)) : 1);
    }

    private void beginRound() {
        Ways used = current;
        current = next;
        next = used;
        next.count = 0;
        round++;
    }

    /** Moves the ways over one character. If one is a match, those after it are dropped. */
    private boolean step(int at) {
        int c = at < text.length() ? text.codePointAt(at) : -1;
        for (int i = 0; i < current.count; i++) {
            if (!(program.get(current.places[i]) instanceof Read read)) {
                start = current.starts[i];
                end = at;
                return true;
            }
            if (c >= 0 && read.characters().test(c)) {
                follow(current.places[i] + 1, current.starts[i], at + Character.charCount(c));
            }
        }
        return false;
    }

    /** Adds the ways to all instructions that can be reached without reading a character. */
    private void follow(int first, int began, int at) {
        int count = 0;
        pending[count++] = first;
        while (count > 0) {
            int place = pending[--count];
            if (reached[place] == round) {
                continue;
            }
            reached[place] = round;
            Instruction instruction = program.get(place);
            if (instruction instanceof Fork fork) {
                pending[count++] = fork.other();
                pending[count++] = fork.preferred();
            } else if (!(instruction instanceof Require require)) {
                next.places[next.count] = place;
                next.starts[next.count++] = began;
            } else if (require.anchor().holds(text, at)) {
                pending[count++] = place + 1;
            }
        }
    }
}
