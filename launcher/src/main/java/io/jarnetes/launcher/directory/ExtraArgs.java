package io.jarnetes.launcher.directory;

import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.text.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The flags that the user gives one program, written as for k3s: {@code NAME=VALUE} replaces our
 * flag, {@code NAME+=VALUE} adds to it, and {@code NAME} means {@code NAME=true}. An empty value
 * removes our flag. The program itself checks names and values when it starts.
 */
public final class ExtraArgs {

    private static final Pattern SYNTAX = Pattern.compile("-{0,2}(\\w[\\w.-]*)(?:(\\+?)=(.*))?");

    private record Arg(String name, boolean adds, String value) {}

    private final String program;
    private final List<Arg> args;

    /**
     * @throws UserException if a word isn't a flag
     */
    public ExtraArgs(ComponentOptions options, String program) {
        this.program = program;
        this.args = options.args(program).stream().map(this::parse).toList();
    }

    private Arg parse(String word) {
        Matcher parts = SYNTAX.matcher(word);
        if (!parts.matches()) {
            throw new UserException(
                    "--%s-arg \"%s\": must be one flag, as NAME=VALUE".formatted(program, word));
        }
        String value = parts.group(3);
        return new Arg(parts.group(1), "+".equals(parts.group(2)), value == null ? "true" : value);
    }

    public boolean has(String name) {
        return args.stream().anyMatch(arg -> arg.name().equals(name));
    }

    /** The values of a flag that takes a list. */
    public List<String> list(String name) {
        return args.stream()
                .filter(arg -> arg.name().equals(name) && !arg.value().isEmpty())
                .flatMap(arg -> Stream.of(arg.value().split(",")))
                .toList();
    }

    /** Fails with {@code why} if the name of a flag matches a regular expression. */
    public void refuse(String names, String why) {
        for (Arg arg : args) {
            if (arg.name().matches(names)) {
                throw new UserException("--%s-arg %s: %s".formatted(program, arg.name(), why));
            }
        }
    }

    /** Our flags, without those that the user's replace, and then the user's. */
    public List<String> over(List<String> ours) {
        List<String> all = new ArrayList<>(ours);
        List<String> added = new ArrayList<>();
        for (Arg arg : args) {
            String flag = "--" + arg.name();
            boolean replaces =
                    !arg.adds() && all.removeIf(word -> word.split("=", 2)[0].equals(flag));
            if (!replaces || !arg.value().isEmpty()) {
                added.add(flag + "=" + arg.value());
            }
        }
        all.addAll(added);
        return all;
    }

    /** Whether {@code --controllers} leaves on a controller that runs by default. */
    public static boolean enablesController(ComponentOptions components, String controller) {
        List<String> names =
                new ExtraArgs(components, "kube-controller-manager").list("controllers");
        for (String name : names) {
            if (name.matches("-?" + controller + "(-controller)?")) {
                return !name.startsWith("-");
            }
        }
        return names.isEmpty() || names.contains("*");
    }

    /** Where the API server stores its objects, without a slash at the end. */
    public static String etcdPrefix(ComponentOptions components) {
        String prefix =
                new ExtraArgs(components, "kube-apiserver")
                        .list("etcd-prefix").stream().reduce("/registry", (_, last) -> last);
        return ("/" + prefix).replaceAll("/+", "/").replaceFirst("/$", "");
    }
}
