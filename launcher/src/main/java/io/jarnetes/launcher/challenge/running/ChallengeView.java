package io.jarnetes.launcher.challenge.running;

import io.jarnetes.base.probe.ChallengeProbe;
import io.jarnetes.base.probe.ChallengeProbe.Goal;
import io.jarnetes.base.probe.ChallengeProbe.Task;
import io.jarnetes.console.SharedResult;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.console.lessons.PageTree;
import io.jarnetes.launcher.challenge.goals.Verdict;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The view Challenge. The goals have their own route, so that the task and the hints never wait for
 * a broken cluster.
 */
public final class ChallengeView implements Feature {

    private final ChallengeProbe challenge;
    private final SharedResult<List<Goal>> goals;

    /**
     * @param nanos a monotonic clock
     */
    public ChallengeView(ChallengeProbe challenge, LongSupplier nanos) {
        this.challenge = challenge;
        this.goals = new SharedResult<>(challenge::goals, nanos);
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/challenge", call -> task(Language.of(call.text("lang"))));
        routes.get("/api/challenge/goals", call -> goals(Language.of(call.text("lang"))));
        routes.post("/api/challenge/hint", this::reveal);
    }

    private Map<String, Object> task(Language language) {
        Task task = ask(challenge::task);
        return Map.of(
                "title", language.choose(task.title()),
                "story", PageTree.ofForeign(language.choose(task.story())),
                "hints",
                        task.hints().stream()
                                .map(hint -> PageTree.ofForeign(language.choose(hint)))
                                .toList(),
                "hintCount", task.hintCount(),
                "connect", task.connect(),
                "solution", task.solution());
    }

    private Map<String, Object> goals(Language language) {
        return Map.of(
                "goals", ask(goals::get).stream().map(goal -> Verdict.of(goal, language)).toList());
    }

    /**
     * The tab names the hint, so that a repeated request or a second tab reveals no further one.
     */
    private Map<String, Object> reveal(Call call) {
        Task task = ask(challenge::task);
        call.required("number");
        int next = Math.min(task.hints().size() + 1, task.hintCount());
        int number = (int) call.number("number", 0, 1, next);
        return ask(() -> {
            challenge.revealHints(number);
            return Map.of();
        });
    }

    private static <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            throw new ConsoleException(
                    ConsoleException.Code.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }
}
