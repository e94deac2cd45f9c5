package io.jarnetes.base.probe;

import java.util.List;

/** The servers of a control plane in this process, as the console sees them. */
public interface Probe {

    Tap tap();

    /** Never blocks. Leaves out members that were removed from the cluster. */
    List<MemberState> members();

    /**
     * Waits until a stopped member has ended, but not until a started one is ready.
     *
     * @param member a name; empty for {@link MemberAction#MEND}
     * @throws IllegalArgumentException with a sentence for the user, if it can't be done
     */
    void act(MemberAction action, String member);

    /** The command that does the same as {@link #act}, quoted for a shell. */
    String command(MemberAction action, String member);
}
