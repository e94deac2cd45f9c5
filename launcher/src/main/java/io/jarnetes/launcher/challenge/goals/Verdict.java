package io.jarnetes.launcher.challenge.goals;

import io.jarnetes.base.probe.ChallengeProbe;
import io.jarnetes.console.lessons.Language;

/**
 * A checked goal, in the student's language.
 *
 * @param reason why it isn't met; empty if it is
 */
public record Verdict(boolean met, String text, String reason) {

    public static Verdict of(ChallengeProbe.Goal goal, Language language) {
        return new Verdict(
                goal.met(), language.choose(goal.text()), language.choose(goal.reason()));
    }
}
