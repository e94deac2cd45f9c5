package io.jarnetes.console.raft;

import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.MemberState.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * What is wrong with a member in this process. Unlike a diagnosis, it is known at once.
 *
 * @param fault stopped, killed, paused, cut or slow
 */
public record MemberFault(String member, String fault) {

    static List<MemberFault> of(List<MemberState> members) {
        List<MemberFault> faults = new ArrayList<>();
        for (MemberState member : members) {
            if (member.run() != Run.RUNNING && member.run() != Run.STARTING) {
                faults.add(new MemberFault(member.name(), EventJson.word(member.run())));
            }
            if (member.cut()) {
                faults.add(new MemberFault(member.name(), "cut"));
            }
            if (member.delayMillis() > 0) {
                faults.add(new MemberFault(member.name(), "slow"));
            }
        }
        return faults;
    }
}
