package io.jarnetes.challenges.goals;

/**
 * A checked goal, in the student's language.
 *
 * @param reason why it isn't met; empty if it is
 */
public record Verdict(boolean met, String text, String reason) {}
