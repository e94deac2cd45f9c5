package io.jarnetes.console.way;

import io.jarnetes.base.probe.Probe;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.raft.MemberNames;
import io.jarnetes.console.raft.Recorder;
import org.jspecify.annotations.Nullable;

/** The way of the write that has made a revision. */
public final class WayRoutes implements Feature {
    private final @Nullable Probe probe;
    private final Recorder recorder;

    /**
     * @param probe null unless the members run in this process
     */
    public WayRoutes(@Nullable Probe probe, Recorder recorder) {
        this.probe = probe;
        this.recorder = recorder;
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/way", this::way);
    }

    private Way way(Call call) {
        call.required("revision");
        long revision = call.number("revision", 0, 1, Long.MAX_VALUE);
        return probe == null
                ? Way.unobserved(revision, "not-in-process")
                : WayFinder.find(revision, recorder, new MemberNames(probe.members()));
    }
}
