package io.jarnetes.launcher.cli;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.launcher.ComponentOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The flags of {@code up} that choose the components, and that are passed on to them. */
public final class UpComponentFlags {

    private final Flag<Boolean> apiOnly;
    private final Flag<Boolean> checkPods;
    private final Map<String, Flag<List<String>>> args = new HashMap<>();

    public UpComponentFlags(OwnFlags flags) {
        apiOnly =
                flags.bool(
                        "api-only",
                        false,
                        "Run only etcd and the API server, without controllers, scheduler and"
                                + " nodes. Pods then need no ServiceAccount.");
        checkPods =
                flags.bool(
                        "check-pods",
                        true,
                        "Have simulated nodes check Pods as a kubelet does. If false, which is the"
                                + " default with --temporary, Pods become ready whatever they refer to or run.");
        for (String program : ComponentOptions.PROGRAMS) {
            String usage =
                    "A flag for %s, as NAME=VALUE, which replaces ours; may be repeated."
                            .formatted(program);
            args.put(program, flags.all().stringArray(program + "-arg", List.of(), usage));
        }
    }

    /**
     * @param before the options for flags that aren't given
     * @param checks whether Pods are checked, if the flag isn't given
     */
    public ComponentOptions options(ComponentOptions before, boolean checks) {
        Map<String, List<String>> chosen = new HashMap<>();
        args.forEach((program, flag) ->
                chosen.put(program, OwnCommand.chosen(flag, before.args(program))));
        return new ComponentOptions(
                OwnCommand.chosen(apiOnly, before.apiOnly()),
                chosen,
                OwnCommand.chosen(checkPods, checks));
    }
}
