package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.manifests.Manifests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An extra goal of the built-in challenges: the repair must outlast a restart. It is shown only
 * when all others are met, because a repair may need --force-new-cluster on the way.
 */
public final class RealNodeGoal {

    private static final Text TEXT =
            new Text(
                    "The manifests would work on a real node too.", "這些 manifest 在真正的 node 上也能運作。");

    private RealNodeGoal() {}

    /** Returns the outcomes, with this goal before the last if only this one isn't met. */
    public static List<Outcome> addTo(List<Outcome> outcomes, Path dir) {
        if (!outcomes.stream().allMatch(Outcome::met)) {
            return outcomes;
        }
        List<CommandLines.Member> members = CommandLines.ofLastStart(dir).members();
        Manifests manifests = new Manifests(dir.toAbsolutePath().normalize());
        List<Outcome> all = new ArrayList<>(outcomes);
        members.stream()
                .flatMap(member -> manifests.find(member.name()).stream())
                .filter(manifest -> members.size() > 1 && manifest.forcesNewCluster())
                .findFirst()
                .map(manifest -> Shortfall.FORCED.text(manifest.fileName(), "--force-new-cluster"))
                .ifPresent(reason -> all.add(all.size() - 1, new Outcome(TEXT, false, reason)));
        return all;
    }
}
