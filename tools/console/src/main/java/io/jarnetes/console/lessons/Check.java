package io.jarnetes.console.lessons;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.console.raft.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What must hold after one block of a lesson. {@code checks.txt} describes its own format.
 *
 * @param command the beginning of one of the block's commands
 * @param conditions the words of each
 */
public record Check(String command, List<List<String>> conditions) {

    /** The checks of one lesson, in the order of the file. */
    public static List<Check> of(String lesson) {
        List<Check> checks = new ArrayList<>();
        boolean inside = false;
        for (String line : LessonFiles.read("checks.txt").lines().toList()) {
            if (line.startsWith("[")) {
                inside = line.equals("[" + lesson + "]");
            } else if (inside && line.startsWith("$ ")) {
                checks.add(new Check(line.substring(2), new ArrayList<>()));
            } else if (inside && !line.isBlank() && !line.startsWith("#")) {
                checks.getLast().conditions().add(List.of(line.strip().split(" ")));
            }
        }
        return checks;
    }

    public boolean belongsTo(String typed) {
        return typed.startsWith(command);
    }

    /**
     * The reason of the first condition that fails; empty if all hold.
     *
     * @param wasDeleted whether a key with a prefix has ever been deleted
     */
    public Optional<String> whyNot(
            Cluster cluster, Predicate<String> wasDeleted, StoredValues values, Language language) {
        try (Conditions judge = new Conditions(cluster, wasDeleted, values, language)) {
            return conditions.stream().flatMap(words -> judge.whyNot(words).stream()).findFirst();
        }
    }
}
