package io.jarnetes.challenges.running;

import io.jarnetes.challenges.format.Text;
import io.jarnetes.challenges.goals.Outcome;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer to {@link RunningChallenge#CHECK}: a line for each goal, with tabs between its fields.
 * Loading a JSON parser would take the client longer than the check.
 */
public final class GoalLines {

    private GoalLines() {}

    public static String write(List<Outcome> goals) {
        return goals.stream()
                .map(goal -> goal.met() + fields(goal.text()) + fields(goal.reason()) + "\n")
                .collect(Collectors.joining());
    }

    private static String fields(Text words) {
        return Stream.of(words.english(), words.chinese())
                .map(text -> "\t" + text.strip().replaceAll("\\s+", " "))
                .collect(Collectors.joining());
    }

    public static List<Outcome> read(String text) {
        return text.lines().map(GoalLines::goal).toList();
    }

    private static Outcome goal(String line) {
        String[] fields = line.split("\t", -1);
        return new Outcome(
                new Text(fields[1], fields[2]),
                Boolean.parseBoolean(fields[0]),
                new Text(fields[3], fields[4]));
    }
}
