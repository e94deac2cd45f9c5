package io.jarnetes.benchmarks.measure;

import java.util.List;

/**
 * A program that is measured, ours or upstream's.
 *
 * @param name as tables call it
 * @param command the words before the flags
 */
public record Contender(String name, List<String> command) {
    public Contender {
        command = List.copyOf(command);
    }
}
