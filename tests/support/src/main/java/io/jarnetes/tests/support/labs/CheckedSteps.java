package io.jarnetes.tests.support.labs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Makes a lesson's shell try the console's checks between the commands. */
public final class CheckedSteps {

    private CheckedSteps() {}

    /**
     * The commands of the steps, with the calls added.
     *
     * @param checks for each, whether a command belongs to its block
     * @param call gives lines that print nothing if the check of this number holds (true), or if
     *     neither it nor any later one does (false)
     */
    public static List<String> commands(
            List<Lesson.Step> steps,
            List<Predicate<String>> checks,
            BiFunction<Integer, Boolean, String> call) {
        List<String> commands = new ArrayList<>(steps.stream().map(Lesson.Step::command).toList());
        int next = 0;
        for (int first = 0, last = 0; last < steps.size(); last++) {
            Lesson.Step step = steps.get(last);
            if (last + 1 < steps.size()
                    && steps.get(last + 1).at()
                            == step.at() + step.length() + step.output().size()) {
                continue;
            }
            boolean checked =
                    next < checks.size()
                            && commands.subList(first, last + 1).stream()
                                    .anyMatch(checks.get(next));
            // Until the first check, there is no cluster to ask.
            for (int each = first; next > 0 && each <= last; each++) {
                int unmet = checked && each > first ? next + 1 : next;
                if (unmet < checks.size()) {
                    commands.set(each, call.apply(unmet, false) + commands.get(each));
                }
            }
            if (checked) {
                commands.set(last, commands.get(last) + "\n" + call.apply(next++, true));
            }
            first = last + 1;
        }
        return commands;
    }
}
