package io.jarnetes.tests.kubernetes.comparison;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes writes, mistakes and fields out of a failing case, for as long as it fails the same way.
 */
final class Shrinker {

    private static final Set<String> IDENTITY =
            Set.of("/apiVersion", "/kind", "/metadata", "/metadata/name");

    /** Plays a case, as {@link Player#play} does. */
    @FunctionalInterface
    interface Trial {
        List<Judgement> play(List<Write> writes) throws IOException, InterruptedException;
    }

    private final Trial trial;
    private List<Write> writes;
    private Judgement failure;

    /**
     * @param failure the judgement of the last write
     */
    Shrinker(Trial trial, List<Write> writes, Judgement failure) {
        this.trial = trial;
        this.writes = writes;
        this.failure = failure;
    }

    /** The requests of the smallest case, and how the answers to the last one differ. */
    String smallest() throws IOException, InterruptedException {
        for (int i = writes.size() - 2; i >= 0; i--) {
            keepIfFailing(without(writes, i));
        }
        for (int i = 0; i < writes.size(); i++) {
            for (int m = writes.get(i).mistakes().size() - 1; m >= 0; m--) {
                List<Write> fewer = new ArrayList<>(writes);
                Write write = writes.get(i);
                fewer.set(i, write.with(write.manifest(), without(write.mistakes(), m)));
                keepIfFailing(fewer);
            }
        }
        dropFields();
        StringBuilder text = new StringBuilder();
        writes.forEach(write -> text.append(write).append('\n'));
        return text.append(failure).toString();
    }

    /** From the top down, so that a large part goes in one trial. */
    private void dropFields() throws IOException, InterruptedException {
        Deque<JsonPointer> parents = new ArrayDeque<>(List.of(JsonPointer.empty()));
        while (!parents.isEmpty()) {
            JsonPointer parent = parents.remove();
            for (JsonPointer child : children(parent).reversed()) {
                if (!IDENTITY.contains(child.toString())) {
                    keepIfFailing(writes.stream().map(write -> without(write, child)).toList());
                }
            }
            parents.addAll(children(parent));
        }
    }

    private List<JsonPointer> children(JsonPointer parent) {
        List<JsonPointer> children = new ArrayList<>();
        for (Write write : writes) {
            JsonNode node = write.manifest().object().at(parent);
            node.propertyNames().forEach(name -> children.add(parent.appendProperty(name)));
            for (int i = 0; node.isArray() && i < node.size(); i++) {
                children.add(parent.appendIndex(i));
            }
        }
        return children.stream().distinct().toList();
    }

    private static Write without(Write write, JsonPointer field) {
        ObjectNode object = write.manifest().object().deepCopy();
        new Mistake(field, MissingNode.getInstance()).make(object);
        return write.with(write.manifest().with(object), write.mistakes());
    }

    private static <T> List<T> without(List<T> list, int index) {
        List<T> rest = new ArrayList<>(list);
        rest.remove(index);
        return rest;
    }

    private void keepIfFailing(List<Write> smaller) throws IOException, InterruptedException {
        List<Judgement> judgements = trial.play(smaller);
        if (judgements.isEmpty()) {
            return;
        }
        Judgement last = judgements.getLast();
        if (last.write().equals(smaller.getLast())
                && last.grade() == failure.grade()
                && last.lines().getFirst().equals(failure.lines().getFirst())) {
            writes = smaller;
            failure = last;
        }
    }
}
