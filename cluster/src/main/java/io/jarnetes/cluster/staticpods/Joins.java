package io.jarnetes.cluster.staticpods;

import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.members.MemberStarts;
import io.jarnetes.cluster.text.UserException;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts added members of etcd from their manifests. A kubelet would restart such a Pod until it
 * can join, so the manifest, {@code member add} and the empty folder may come in any order.
 */
record Joins(MemberStarts starts, Problems problems) {

    /** Reports each obstacle once. Only a poll of the manifests calls this, one at a time. */
    void offer(List<Manifest> manifests) {
        List<String> obstacles = new ArrayList<>();
        for (Manifest manifest : manifests) {
            try {
                starts.join(manifest);
            } catch (UserException e) {
                obstacles.add(
                        "manifests/%s: not started: %s"
                                .formatted(manifest.fileName(), e.getMessage()));
            }
        }
        problems.found(obstacles);
    }
}
