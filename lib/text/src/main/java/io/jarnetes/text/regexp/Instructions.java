package io.jarnetes.text.regexp;

import java.util.List;
import java.util.function.IntPredicate;

/** A term as a program for {@link Search} (Thompson's construction). It begins at index 0. */
final class Instructions {
    sealed interface Instruction {}

    /** Continues with the next instruction after one of these characters. */
    record Read(IntPredicate characters) implements Instruction {}

    /** Continues with the next instruction if the anchor holds. */
    record Require(Anchor anchor) implements Instruction {}

    /** Continues at both places; a jump has the same place twice. */
    record Fork(int preferred, int other) implements Instruction {}

    record Match() implements Instruction {}

    private final Instruction[] program;
    private int size;

    Instructions(Term term) {
        program = new Instruction[Math.toIntExact(term.size()) + 1];
        write(term);
        program[size++] = new Match();
    }

    Instruction get(int index) {
        return program[index];
    }

    int size() {
        return size;
    }

    private void write(Term term) {
        switch (term.shape()) {
            case Term.OneOf one -> program[size++] = new Read(one.characters());
            case Term.At at -> program[size++] = new Require(at.anchor());
            case Term.Sequence sequence -> {
                for (Term part : sequence.parts()) {
                    write(part);
                }
            }
            case Term.Choice choice -> choice(choice.alternatives());
            case Term.Repeat repeat when repeat.max() == Term.UNLIMITED -> loop(repeat);
            case Term.Repeat repeat -> counted(repeat);
        }
    }

    private void choice(List<Term> alternatives) {
        int[] exits = new int[alternatives.size() - 1];
        for (int i = 0; i < exits.length; i++) {
            int fork = size++;
            write(alternatives.get(i));
            exits[i] = size++;
            program[fork] = new Fork(fork + 1, size);
        }
        write(alternatives.getLast());
        for (int exit : exits) {
            program[exit] = new Fork(size, size);
        }
    }

    private void counted(Term.Repeat repeat) {
        for (int i = 0; i < repeat.min(); i++) {
            write(repeat.body());
        }
        int[] forks = new int[repeat.max() - repeat.min()];
        for (int i = 0; i < forks.length; i++) {
            forks[i] = size++;
            write(repeat.body());
        }
        for (int fork : forks) {
            program[fork] = enterOrLeave(repeat, fork + 1);
        }
    }

    private void loop(Term.Repeat repeat) {
        for (int i = 1; i < repeat.min(); i++) {
            write(repeat.body());
        }
        int entry = size;
        int body = repeat.min() == 0 ? ++size : size;
        write(repeat.body());
        int end = size++;
        program[end] = enterOrLeave(repeat, body);
        if (repeat.min() == 0) {
            // A search visits a fork once at each position. After an empty round it must still be
            // able to leave, so such a loop needs a second fork.
            program[entry] = repeat.body().matchesEmpty() ? program[end] : new Fork(end, end);
        }
    }

    private Fork enterOrLeave(Term.Repeat repeat, int body) {
        return repeat.greedy() ? new Fork(body, size) : new Fork(size, body);
    }
}
