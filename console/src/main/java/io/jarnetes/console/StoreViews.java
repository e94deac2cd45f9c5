package io.jarnetes.console;

import io.jarnetes.base.probe.ChallengeProbe;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Feed;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.registry.HistoryRoute;
import io.jarnetes.console.registry.TreeRoute;
import io.jarnetes.console.registry.UsageRoute;
import io.jarnetes.console.registry.ValueRoutes;
import io.jarnetes.console.ripple.RippleRoutes;
import io.jarnetes.console.store.Commands;
import io.jarnetes.console.store.Follower;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.etcd.ctl.reader.StoreReader;
import io.jarnetes.inspect.salvage.ReportText;
import io.jarnetes.inspect.salvage.SalvagedStore;
import io.jarnetes.inspect.writes.Describer;
import io.jarnetes.inspect.writes.Requests;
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
    private final @Nullable ChallengeProbe challenge;

    /**
     * @param salvage the report of {@code --salvage}; empty without that flag
     * @param challenge the command that continues the cluster's challenge; empty if it has none
     */
    record Info(
            Map<String, String> source,
            boolean readOnly,
            String command,
            List<String> salvage,
            String challenge) {}

    /** Starts to read the store, in the background. */
    public StoreViews(Source source, ConsoleConfig config, Requests requests) {
        this(source, config, requests, null);
    }

    public StoreViews(
            Source source,
            ConsoleConfig config,
            Requests requests,
            @Nullable ChallengeProbe challenge) {
        this.challenge = challenge;
        this.source = source;
        this.config = config;
        mirror = new Mirror(requests);
        describer = new Describer(source.store(), source.values());
        follower = new Follower(source.store(), describer, mirror, config.log());
    }

    @Override
    public void addTo(Routes routes) {
        Info info =
                new Info(
                        Map.of("kind", source.kind(), "name", source.name()),
                        config.readOnly(),
                        config.command(),
                        source.store() instanceof SalvagedStore salvaged
                                ? ReportText.of(salvaged)
                                : List.of(),
                        challenge == null ? "" : challenge.task().start());
        routes.get("/api/info", _ -> info);
        routes.get("/api/state", _ -> mirror.state());
        routes.events("state", StateFeed::new);
        StoreReader store = source.store();
        Commands commands = source.commands(config.command());
        new TreeRoute(store, mirror, commands).addTo(routes);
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
