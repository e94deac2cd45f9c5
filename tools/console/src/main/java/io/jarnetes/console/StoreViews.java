package io.jarnetes.console;

import io.jarnetes.backup.salvage.ReportText;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.backup.writes.Requests;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Feed;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.registry.HistoryRoute;
import io.jarnetes.console.registry.Search;
import io.jarnetes.console.registry.TreeRoute;
import io.jarnetes.console.registry.UsageRoute;
import io.jarnetes.console.registry.ValueRoutes;
import io.jarnetes.console.ripple.RippleRoutes;
import io.jarnetes.console.store.Commands;
import io.jarnetes.console.store.Follower;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Registry and Ripple, and the state of the store that they show. */
public final class StoreViews implements Feature {
    private final Source source;
    private final ConsoleConfig config;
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
            Source source, ConsoleConfig config, Requests requests, Map<String, String> moreInfo) {
        this.moreInfo = moreInfo;
        this.source = source;
        this.config = config;
        mirror = new Mirror(requests);
        describer = new Describer(source.store(), source.values());
        follower = new Follower(source.store(), describer, mirror, config.log());
    }

    @Override
    public void addTo(Routes routes) {
        Map<String, Object> info = new LinkedHashMap<>();
        info.put("source", Map.of("kind", source.kind(), "name", source.name()));
        info.put("readOnly", config.readOnly());
        info.put("command", config.command());
        info.put(
                "salvage",
                source.store() instanceof SalvagedStore salvaged
                        ? ReportText.of(salvaged)
                        : List.of());
        info.putAll(moreInfo);
        routes.get("/api/info", _ -> info);
        routes.get("/api/state", _ -> mirror.state());
        routes.events("state", StateFeed::new);
        StoreReader store = source.store();
        Commands commands = source.commands(config.command());
        new TreeRoute(store, mirror, commands, new Search(store, source.values(), mirror))
                .addTo(routes);
        new ValueRoutes(store, source.values(), mirror, commands, config.readOnly()).addTo(routes);
        new HistoryRoute(store, mirror, describer, commands).addTo(routes);
        new UsageRoute(store, source.values(), mirror, commands).addTo(routes);
        new RippleRoutes(mirror, commands).addTo(routes);
    }

    /** Any number of writes fold into one new state, on which a tab asks for what it shows. */
    private final class StateFeed implements Feed {
        private @Nullable State sent;

        @Override
        public @Nullable State poll() {
            State before = sent;
            sent = mirror.state();
            return sent.equals(before) ? null : sent;
        }
    }

    @Override
    public void close() {
        follower.close();
        source.store().close();
    }
}
