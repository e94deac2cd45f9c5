package io.jarnetes.cluster.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value of {@code --PROGRAM-arg}: {@code NAME}, {@code NAME=VALUE} or {@code NAME+=VALUE}. */
public record UserFlag(String name, boolean adds, String value) {

    private static final Pattern SYNTAX = Pattern.compile("-{0,2}(\\w[\\w.-]*)(?:(\\+?)=(.*))?");

    /**
     * @throws UserException if a word isn't a flag
     */
    public static List<UserFlag> parse(String program, List<String> words) {
        return words.stream().map(word -> parse(program, word)).toList();
    }

    private static UserFlag parse(String program, String word) {
        Matcher parts = SYNTAX.matcher(word);
        if (!parts.matches()) {
            throw new UserException(
                    "--%s-arg \"%s\": must be one flag, as NAME=VALUE".formatted(program, word));
        }
        String value = parts.group(3);
        return new UserFlag(
                parts.group(1), "+".equals(parts.group(2)), value == null ? "true" : value);
    }

    /** The values of a flag that takes a list. */
    public static List<String> list(List<UserFlag> args, String name) {
        return args.stream()
                .filter(arg -> arg.name().equals(name) && !arg.value().isEmpty())
                .flatMap(arg -> Stream.of(arg.value().split(",")))
                .toList();
    }

    /** Whether {@code --controllers} leaves on a controller that runs by default. */
    public static boolean enablesController(List<UserFlag> args, String controller) {
        List<String> names = list(args, "controllers");
        for (String name : names) {
            if (name.matches("-?" + controller + "(-controller)?")) {
                return !name.startsWith("-");
            }
        }
        return names.isEmpty() || names.contains("*");
    }

    /** Hides the flag's password or token, because the output of {@code up} may be a log. */
    public static String masked(String flag) {
        return flag.replaceFirst("((password|token|secret)\\+?=).+", "$1...");
    }
}
