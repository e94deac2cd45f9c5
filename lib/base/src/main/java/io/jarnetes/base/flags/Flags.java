package io.jarnetes.base.flags;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.flags.ArgumentParser;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import io.jarnetes.text.flags.FlagValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A set of flags: declare, {@link #parse}, read. If a flag is repeated, the last value wins; lists
 * and maps collect all of them.
 */
public final class Flags {

    private final ArgumentParser arguments;
    private final Map<String, Flag<?>> flags = new LinkedHashMap<>();
    private List<String> positional = List.of();

    public Flags(FlagSyntax syntax) {
        this.arguments = new ArgumentParser(syntax);
    }

    public Flag<String> string(String name, String initial, String usage) {
        return add(name, "string", initial, usage, (was, first, word) -> word);
    }

    /**
     * A string flag that accepts only some words.
     *
     * @param check throws IllegalArgumentException with Go's text of what is wrong
     */
    public Flag<String> string(String name, String initial, String usage, Consumer<String> check) {
        return add(
                name,
                "string",
                initial,
                usage,
                (was, first, word) -> {
                    check.accept(word);
                    return word;
                });
    }

    public Flag<Boolean> bool(String name, boolean initial, String usage) {
        return add(name, "bool", initial, usage, (was, first, word) -> GoStrconv.parseBool(word));
    }

    public Flag<Integer> integer(String name, int initial, String usage) {
        return add(
                name,
                "int",
                initial,
                usage,
                (was, first, word) -> Math.toIntExact(GoStrconv.parseIntLiteral(word, 32)));
    }

    public Flag<Long> longInteger(String name, long initial, String usage) {
        return add(
                name,
                "int",
                initial,
                usage,
                (was, first, word) -> GoStrconv.parseIntLiteral(word, 64));
    }

    /** Go's uint64, read unsigned. */
    public Flag<Long> unsigned(String name, long initial, String usage) {
        return add(
                name, "uint", initial, usage, (was, first, word) -> GoStrconv.parseUint(word, 10));
    }

    public Flag<Double> number(String name, double initial, String usage) {
        return add(name, "float", initial, usage, (was, first, word) -> GoStrconv.parseFloat(word));
    }

    /** Go's durations: {@code 1h2m3.5s}, {@code 100ms}. */
    public Flag<Duration> duration(String name, Duration initial, String usage) {
        return add(name, "duration", initial, usage, (was, first, word) -> GoDuration.parse(word));
    }

    /** Comma separated; a repeated flag adds. */
    public Flag<List<String>> strings(String name, List<String> initial, String usage) {
        return add(
                name,
                "strings",
                List.copyOf(initial),
                usage,
                (was, first, word) -> gather(was, first, FlagValues.list(word)));
    }

    /** One value for each use of the flag, commas included; a repeated flag adds. */
    public Flag<List<String>> stringArray(String name, List<String> initial, String usage) {
        return add(
                name,
                "stringArray",
                List.copyOf(initial),
                usage,
                (was, first, word) -> gather(was, first, List.of(word)));
    }

    /** {@code key=value,key=value}; a repeated flag adds. */
    public Flag<Map<String, String>> map(String name, Map<String, String> initial, String usage) {
        return add(
                name,
                "mapStringString",
                Map.copyOf(initial),
                usage,
                (was, first, word) -> {
                    Map<String, String> all = new LinkedHashMap<>(first ? Map.of() : was);
                    all.putAll(FlagValues.pairs(word));
                    return Collections.unmodifiableMap(all);
                });
    }

    /** Lets a flag be given by one letter too ({@code -v}). */
    public void shorthand(char letter, Flag<?> flag) {
        arguments.shorthand(letter, flag.name());
    }

    private static List<String> gather(List<String> was, boolean first, List<String> more) {
        List<String> all = new ArrayList<>(first ? List.of() : was);
        all.addAll(more);
        return List.copyOf(all);
    }

    private <T> Flag<T> add(
            String name, String type, T initial, String usage, Flag.Parser<T> parser) {
        Flag<T> flag = new Flag<>(name, type, initial, usage, parser);
        arguments.declare(name, type, flag::take);
        flags.put(name, flag);
        return flag;
    }

    /**
     * Takes the words of a command line.
     *
     * @return the words that aren't flags
     * @throws FlagException with upstream's text for unknown flags, missing and bad values
     */
    public List<String> parse(List<String> args) throws FlagException {
        positional = arguments.parse(args);
        return positional;
    }

    /** Gives a flag from elsewhere, such as an environment variable or a config file. */
    public void set(String name, String word) throws FlagException {
        arguments.set(name, word);
    }

    /** See {@link ArgumentParser#firstPositional}. */
    public int firstPositional(List<String> words) {
        return arguments.firstPositional(words);
    }

    /** The letter that the flag can be given by, or null. */
    public @Nullable Character shorthandOf(Flag<?> flag) {
        return arguments.shorthandOf(flag.name());
    }

    /** The words that aren't flags. */
    public List<String> positional() {
        return positional;
    }

    /** All flags in the order of declaration. */
    public Collection<Flag<?>> all() {
        return Collections.unmodifiableCollection(flags.values());
    }

    /** The flag of that name, or null. */
    public @Nullable Flag<?> find(String name) {
        return flags.get(name);
    }
}
