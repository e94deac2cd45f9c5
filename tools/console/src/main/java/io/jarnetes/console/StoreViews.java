package io.jarnetes.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.jarnetes.backup.salvage.ReportText;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Feed;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.lessons.LessonRoutes;
import io.jarnetes.console.raft.MemberFault;
import io.jarnetes.console.registry.CommandRoute;
import io.jarnetes.console.registry.HistoryRoute;
import io.jarnetes.console.registry.Lookup;
import io.jarnetes.console.registry.Search;
import io.jarnetes.console.registry.TreeRoute;
import io.jarnetes.console.registry.UsageRoute;
import io.jarnetes.console.registry.ValueRoutes;
import io.jarnetes.console.ripple.RippleRoutes;
import io.jarnetes.console.store.Follower;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Registry, Ripple and Lessons, and the state of the store that they show. */
public final class StoreViews implements Feature {
    private final Source source;
    private final ConsoleConfig config;
    private final ClusterViews members;
    private final Mirror mirror;
    private final Describer describer;
    private final Follower follower;
    private final Map<String, String> moreInfo;

    /**
     * Starts to read the store, in the background.
     *
     * @param moreInfo the fields of {@code /api/info} that belong to the caller's own views
     */
    public StoreViews(
            Source source,
            ConsoleConfig config,
            ClusterViews members,
            Map<String, String> moreInfo) {
        this.moreInfo = moreInfo;
        this.source = source;
        this.config = config;
        this.members = members;
        mirror = new Mirror(members.requests());
        describer = new Describer(source.store(), source.values());
        follower = new Follower(source.store(), describer, mirror, config.log());
    }

    @Override
    public void addTo(Routes routes) {
        Map<String, Object> info = new LinkedHashMap<>();
        info.put("source", Map.of("kind", source.kind(), "name", source.name()));
        info.put("readOnly", config.readOnly());
        info.put("command", config.command());
        info.put("connect", source.connect());
        info.put(
                "salvage",
                source.store() instanceof SalvagedStore salvaged
                        ? ReportText.of(salvaged)
                        : List.of());
        info.putAll(moreInfo);
        routes.get("/api/info", _ -> info);
        routes.get("/api/state", _ -> state());
        routes.events("state", StateFeed::new);
        StoreReader store = source.store();
        Search search = new Search(store, source.values(), mirror);
        new CommandRoute(
                        source.commands(config.command()),
                        mirror,
                        search,
                        new Lookup(store, mirror))
                .addTo(routes);
        new TreeRoute(store, mirror, search).addTo(routes);
        new ValueRoutes(store, source.values(), mirror, config.readOnly()).addTo(routes);
        new HistoryRoute(store, mirror, describer).addTo(routes);
        new UsageRoute(store, source.values(), mirror).addTo(routes);
        new RippleRoutes(mirror).addTo(routes);
        new LessonRoutes(members.cluster(), mirror, source.values()).addTo(routes);
    }

    record Overall(@JsonUnwrapped State store, List<MemberFault> faults) {}

    private Overall state() {
        State read = mirror.state();
        return new Overall(members.consensus().map(read::judgedBy).orElse(read), members.faults());
    }

    /** Any number of writes fold into one new state, on which a tab asks for what it shows. */
    private final class StateFeed implements Feed {
        private @Nullable Overall sent;

        @Override
        public @Nullable Overall poll() {
            Overall before = sent;
            sent = state();
            return sent.equals(before) ? null : sent;
        }
    }

    @Override
    public void close() {
        follower.close();
        source.store().close();
    }
}
