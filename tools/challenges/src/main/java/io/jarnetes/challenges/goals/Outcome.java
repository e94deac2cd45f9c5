package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Text;
import io.jarnetes.console.lessons.Language;

/** A checked goal, in both languages. The reason is empty if it is met. */
public record Outcome(Text text, boolean met, Text reason) {

    public Verdict in(Language language) {
        return new Verdict(met, text.in(language), reason.in(language));
    }
}
