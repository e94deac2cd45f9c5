package io.jarnetes.challenges.format;

/**
 * An {@code sh} block of a page.
 *
 * @param where the file and line of its opening fence
 */
public record Script(String where, String commands) {}
