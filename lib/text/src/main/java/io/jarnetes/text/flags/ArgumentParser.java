package io.jarnetes.text.flags;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Parses a command line word by word. Like Go's parsers, it reports the first wrong word. */
public final class ArgumentParser {
    private static final String END_OF_FLAGS = "--";

    private final FlagSyntax syntax;
    private final FlagErrors errors;
    private final Map<String, Option> options = new HashMap<>();
    private final Map<Character, String> shorthands = new LinkedHashMap<>();

    public ArgumentParser(FlagSyntax syntax) {
        this.syntax = syntax;
        this.errors = new FlagErrors(syntax);
    }

    /**
     * Declares a flag.
     *
     * @param name without dashes
     * @param type pflag's name of the type; a {@code bool} never takes the next word as its value
     * @param setter receives each value, and refuses one by an IllegalArgumentException with Go's
     *     text
     */
    public void declare(String name, String type, Consumer<String> setter) {
        if (options.putIfAbsent(name, new Option(name, type, setter)) != null) {
            throw new IllegalArgumentException("flag redefined: " + name);
        }
    }

    /** Lets a flag be given by one letter too ({@code -v}). */
    public void shorthand(char letter, String name) {
        shorthands.put(letter, name);
    }

    /** The letter that the flag can be given by, or null. */
    public @Nullable Character shorthandOf(String name) {
        for (Map.Entry<Character, String> entry : shorthands.entrySet()) {
            if (entry.getValue().equals(name)) {
                return entry.getKey();
            }
        }
        return null;
    }

    /**
     * Passes the flags' values to their setters, in the order of the words.
     *
     * @return the words that aren't flags
     */
    public List<String> parse(List<String> args) throws FlagException {
        Deque<String> words = new ArrayDeque<>(args);
        List<String> positional = new ArrayList<>();
        while (!words.isEmpty()) {
            String word = words.removeFirst();
            if (word.equals(END_OF_FLAGS)) {
                positional.addAll(words);
                break;
            }
            if (isPositional(word)) {
                positional.add(word);
            } else if (isLong(word)) {
                parseLong(word, words);
            } else {
                parseLetters(word, words);
            }
        }
        return List.copyOf(positional);
    }

    /**
     * The index of the first word that is neither a flag nor a flag's value; -1 for none. It finds
     * a subcommand before the flags of that command are known, so like cobra it assumes that an
     * unknown flag has a value.
     */
    public int firstPositional(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals(END_OF_FLAGS)) {
                return i + 1 < words.size() ? i + 1 : -1;
            }
            if (isPositional(word)) {
                return i;
            }
            if (takesNextWord(word)) {
                i++;
            }
        }
        return -1;
    }

    /** Gives a flag a value from elsewhere, such as an environment variable or a file. */
    public void set(String name, String value) throws FlagException {
        set(named(name, "--" + name), null, value);
    }

    private void set(Option flag, @Nullable Character letter, String value) throws FlagException {
        try {
            flag.setter().accept(value);
        } catch (IllegalArgumentException e) {
            throw errors.badValue(flag, letter, value, String.valueOf(e.getMessage()));
        }
    }

    private void parseLong(String word, Deque<String> words) throws FlagException {
        String[] parts = withoutDashes(word).split("=", 2);
        Option flag = named(parts[0], word);
        String value;
        if (parts.length == 2) {
            value = parts[1];
        } else {
            value = flag.isSwitch() ? "true" : next(words, flag, word);
        }
        set(flag, shorthandOf(flag.name()), value);
    }

    /** Parses short flags after one dash. Only the last one may have a value. */
    private void parseLetters(String word, Deque<String> words) throws FlagException {
        for (int at = 1; at < word.length(); at++) {
            char letter = word.charAt(at);
            Option flag = lettered(letter);
            if (flag == null) {
                throw errors.unknownLetter(word.substring(at), word);
            }
            String attached = attachedValue(flag, word.substring(at + 1));
            if (attached != null) {
                set(flag, letter, attached);
                return;
            }
            String value =
                    flag.isSwitch() ? "true" : next(words, flag, "'" + letter + "' in -" + letter);
            set(flag, letter, value);
        }
    }

    /** The value in the text after a flag's letter; null if that is empty or holds more flags. */
    private static @Nullable String attachedValue(Option flag, String rest) {
        if (rest.startsWith("=") && rest.length() > 1) {
            return rest.substring(1);
        }
        return flag.isSwitch() || rest.isEmpty() ? null : rest;
    }

    private String next(Deque<String> words, Option flag, String typed) throws FlagException {
        if (words.isEmpty()) {
            throw errors.missingValue(flag.name(), typed);
        }
        return words.removeFirst();
    }

    private static boolean isPositional(String word) {
        return !word.startsWith("-") || word.length() == 1;
    }

    private boolean isLong(String word) {
        return word.startsWith("--") || syntax == FlagSyntax.GO;
    }

    private boolean takesNextWord(String word) {
        if (!isLong(word) && word.length() > 2) {
            return false;
        }
        Option flag = isLong(word) ? options.get(withoutDashes(word)) : lettered(word.charAt(1));
        return flag == null ? !word.contains("=") : !flag.isSwitch();
    }

    private Option named(String name, String word) throws FlagException {
        Option flag = options.get(name);
        if (flag == null) {
            throw errors.unknown(name, word);
        }
        return flag;
    }

    private @Nullable Option lettered(char letter) {
        String name = shorthands.get(letter);
        return name == null ? null : options.get(name);
    }

    private static String withoutDashes(String word) {
        return word.substring(word.startsWith("--") ? 2 : 1);
    }
}
