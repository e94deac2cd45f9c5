package io.jarnetes.cluster.control;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.jarnetes.base.probe.MemberAction;
import java.util.List;

/** What a running control plane is asked to do. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
public sealed interface Request {

    /**
     * @param names members, other components or simulated nodes; none for {@link MemberAction#MEND}
     */
    record Act(MemberAction action, List<String> names) implements Request {}

    /**
     * @param names none to restart everything, and to undo all faults
     */
    record Restart(List<String> names) implements Request {}

    /**
     * Returns when the control plane is ready on the restored data.
     *
     * @param staging the name of a complete {@link io.jarnetes.cluster.directory.Staging} folder
     */
    record Restore(String staging) implements Request {}

    /** A question to one of the tools that take part in the start. */
    record Ask(String question) implements Request {}

    static Request stop(String name) {
        return new Act(MemberAction.STOP, List.of(name));
    }

    static Request start(String name) {
        return new Act(MemberAction.START, List.of(name));
    }
}
