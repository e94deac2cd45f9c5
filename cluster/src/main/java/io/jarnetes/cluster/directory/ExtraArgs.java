package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.text.UserFlag;
import java.util.ArrayList;
import java.util.List;

/**
 * The flags that the user gives one program, written as for k3s: {@code NAME=VALUE} replaces our
 * flag, {@code NAME+=VALUE} adds to it, and {@code NAME} means {@code NAME=true}. An empty value
 * removes our flag. The program itself checks names and values when it starts.
 */
public final class ExtraArgs {

    public static final String USUAL_PREFIX = "/registry";

    private final String program;
    private final List<UserFlag> args;

    /**
     * @throws UserException if a word isn't a flag
     */
    public ExtraArgs(ComponentOptions options, String program) {
        this.program = program;
        this.args = UserFlag.parse(program, options.args(program));
    }

    public boolean has(String name) {
        return args.stream().anyMatch(arg -> arg.name().equals(name));
    }

    /** The values of a flag that takes a list. */
    public List<String> list(String name) {
        return UserFlag.list(args, name);
    }

    /** Fails with {@code why} if the name of a flag matches a regular expression. */
    public void refuse(String names, String why) {
        for (UserFlag arg : args) {
            if (arg.name().matches(names)) {
                throw new UserException("--%s-arg %s: %s".formatted(program, arg.name(), why));
            }
        }
    }

    /** Our flags, without those that the user's replace, and then the user's. */
    public List<String> over(List<String> ours) {
        List<String> all = new ArrayList<>(ours);
        List<String> added = new ArrayList<>();
        for (UserFlag arg : args) {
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

    public static boolean enablesController(ComponentOptions components, String controller) {
        return UserFlag.enablesController(
                new ExtraArgs(components, "kube-controller-manager").args, controller);
    }

    /** Where the API server stores its objects, without a slash at the end. */
    public static String etcdPrefix(ComponentOptions components) {
        String prefix =
                new ExtraArgs(components, "kube-apiserver")
                        .list("etcd-prefix").stream().reduce(USUAL_PREFIX, (_, last) -> last);
        return ("/" + prefix).replaceAll("/+", "/").replaceFirst("/$", "");
    }

    public static boolean namesEtcdPrefix(ComponentOptions components) {
        return new ExtraArgs(components, "kube-apiserver").has("etcd-prefix");
    }
}
