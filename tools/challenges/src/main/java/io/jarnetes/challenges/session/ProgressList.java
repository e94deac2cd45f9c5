package io.jarnetes.challenges.session;

import io.jarnetes.base.output.Columns;
import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Catalog;
import io.jarnetes.challenges.Summary;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.kubemodel.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** {@code challenge list}: the built-in challenges, and the teachers' that were started. */
public final class ProgressList {

    /**
     * @param attempts in any directories; the latest comes last
     */
    private record Row(Summary summary, List<Attempt> attempts) {

        boolean any(Predicate<Attempt> test) {
            return attempts.stream().anyMatch(test);
        }

        int hints() {
            return attempts.stream().mapToInt(Attempt::hintsUsed).max().orElse(0);
        }

        String progress() {
            // A set-up that failed has given the student nothing to work on.
            boolean started = hints() > 0 || any(each -> ChallengeFiles.isBuilt(each.dir()));
            return any(Attempt::isSolved) ? "solved" : started ? "started" : "new";
        }
    }

    private final List<Row> rows = new ArrayList<>();

    public ProgressList(Attempts attempts) {
        Map<String, List<Attempt>> bySource = new LinkedHashMap<>();
        Catalog.names().forEach(name -> bySource.put(name, new ArrayList<>()));
        for (Attempt each : attempts.all()) {
            bySource.computeIfAbsent(each.nameOrFolder(), _ -> new ArrayList<>()).add(each);
        }
        bySource.forEach((source, found) ->
                rows.add(
                        new Row(
                                found.isEmpty()
                                        ? Summary.read(Catalog.resolve(source))
                                        : found.getLast().summary(),
                                found)));
    }

    /**
     * @param output text, name or json
     */
    public void print(String output, Screen screen) {
        switch (output) {
            case "name" -> rows.forEach(row -> screen.line(row.summary().name()));
            case "json" ->
                    screen.line(
                            Json.tree(
                                            rows.stream()
                                                    .map(row -> json(row, screen.language()))
                                                    .toList())
                                    .toPrettyString());
            default -> screen.line(table(screen.language()).stripTrailing());
        }
    }

    private String table(Language language) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("NAME", "TOPIC", "LEVEL", "PROGRESS", "HINTS", "TITLE"));
        for (Row row : rows) {
            table.add(
                    List.of(
                            row.summary().name(),
                            row.summary().topic(),
                            String.valueOf(row.summary().level()),
                            row.progress() + (row.any(Attempt::runs) ? ",running" : ""),
                            row.hints() + (row.any(Attempt::sawSolution) ? "+solution" : ""),
                            row.summary().title().in(language)));
        }
        return Columns.text(table, Integer.MAX_VALUE);
    }

    private static ObjectNode json(Row row, Language language) {
        ObjectNode json =
                Json.of(
                        "name", row.summary().name(),
                        "title", row.summary().title().in(language),
                        "topic", row.summary().topic(),
                        "level", row.summary().level(),
                        "progress", row.progress(),
                        "running", row.any(Attempt::runs),
                        "hintsUsed", row.hints(),
                        "solutionSeen", row.any(Attempt::sawSolution));
        putEarliest(json, "startedAt", row.attempts().stream().map(Attempt::firstStarted));
        putEarliest(
                json,
                "solvedAt",
                row.attempts().stream().flatMap(each -> each.solvedAt().stream()));
        if (!row.attempts().isEmpty()) {
            Attempt last = row.attempts().getLast();
            json.put("dataDir", last.dir().toString());
            if (!last.source().isEmpty()) {
                json.put("folder", last.source());
            }
        }
        return json;
    }

    /** Whole seconds, because jq reads no fractions. */
    private static void putEarliest(ObjectNode json, String field, Stream<Instant> times) {
        times.min(Comparator.naturalOrder())
                .ifPresent(
                        time -> json.put(field, time.truncatedTo(ChronoUnit.SECONDS).toString()));
    }
}
