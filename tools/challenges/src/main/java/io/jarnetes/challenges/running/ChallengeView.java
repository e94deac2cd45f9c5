package io.jarnetes.challenges.running;

import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.challenges.goals.Outcome;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.console.SharedResult;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.console.lessons.PageTree;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The view Challenge. The goals have their own route, so that the task and the hints never wait for
 * a broken cluster. It sends no hint that the student hasn't asked for, and the solution only while
 * all goals are met.
 */
public final class ChallengeView implements Feature {

    /** The field of {@code /api/info} that shows the view: the start command, or else empty. */
    public static final String INFO = "challenge";

    private final Challenge challenge;
    private final Attempt attempt;
    private final SharedResult<List<Outcome>> goals;

    /**
     * @param nanos a monotonic clock
     */
    ChallengeView(
            Challenge challenge,
            Attempt attempt,
            Supplier<List<Outcome>> check,
            LongSupplier nanos) {
        this.challenge = challenge;
        this.attempt = attempt;
        this.goals = new SharedResult<>(check, nanos);
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/challenge", call -> task(Language.of(call.text("lang"))));
        routes.get("/api/challenge/goals", call -> goals(Language.of(call.text("lang"))));
        routes.post("/api/challenge/hint", this::reveal);
    }

    private Map<String, Object> task(Language language) {
        return Map.of(
                "title", challenge.summary().title().in(language),
                "story", PageTree.ofForeign(challenge.task().in(language)),
                "hints",
                        challenge.hints().stream()
                                .limit(attempt.hintsShown())
                                .map(hint -> PageTree.ofForeign(hint.in(language)))
                                .toList(),
                "hintCount", challenge.hints().size(),
                "connect", attempt.connectLine(name()),
                "solution", command("solution", attempt.dir()));
    }

    static String command(String verb, Path dir) {
        return Prompt.inAnyFolder(dir, name(), ShellSyntax.current()).jarnetes("challenge", verb);
    }

    private static CommandName name() {
        return CommandName.of(System.getenv());
    }

    private Map<String, Object> goals(Language language) {
        List<Outcome> all = ask(goals::get);
        Map<String, Object> answer = new HashMap<>();
        answer.put("goals", all.stream().map(goal -> goal.in(language)).toList());
        if (!all.isEmpty() && all.stream().allMatch(Outcome::met)) {
            answer.put("explanation", PageTree.ofForeign(challenge.solution().in(language)));
            attempt.next().ifPresent(next -> answer.put("next", commandsFor(next)));
        }
        return answer;
    }

    /** For a connected shell, which has the launcher on its PATH. */
    private String commandsFor(String next) {
        boolean stopsByItself = CurrentChallenge.at(attempt.dir()).isPresent();
        return (stopsByItself ? "" : "jarnetes challenge stop\n")
                + "jarnetes challenge start "
                + next;
    }

    /**
     * The tab names the hint, so that a repeated request or a second tab reveals no further one.
     */
    private Map<String, Object> reveal(Call call) {
        call.required("number");
        int next = Math.min(attempt.hintsShown() + 1, challenge.hints().size());
        int number = (int) call.number("number", 0, 1, next);
        return ask(() -> {
            attempt.recordHints(number);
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
