package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** A command of a transcript: its first word, the words after it, and an object in YAML. */
public record Command(String verb, List<String> words, ObjectNode body) {

    /** {@code verb word word {a: {b: 1}}}. */
    public static Command of(String line) {
        int brace = line.indexOf('{');
        String head = brace < 0 ? line : line.substring(0, brace);
        List<String> words = List.of(head.strip().split("\\s+"));
        return new Command(
                words.getFirst(),
                words.subList(1, words.size()),
                brace < 0 ? Trees.object() : TestObjects.yaml(line.substring(brace)));
    }

    /** The word at this place; empty if there are fewer. */
    public String word(int at) {
        return at < words.size() ? words.get(at) : "";
    }

    /** The number at this place. */
    public int number(int at, int otherwise) {
        return at < words.size() ? Integer.parseInt(words.get(at)) : otherwise;
    }

    public IllegalArgumentException unknown() {
        return new IllegalArgumentException("unknown command: " + verb);
    }
}
