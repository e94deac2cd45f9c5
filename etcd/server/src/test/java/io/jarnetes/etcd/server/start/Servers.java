package io.jarnetes.etcd.server.start;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The members of a cluster, all of the same implementation. */
public final class Servers implements AutoCloseable {
    private final List<Server> servers = new ArrayList<>();
    private final Map<Integer, Hand> hands = new HashMap<>();
    private final ServerProgram program;
    private final String[] more;

    private Servers(ServerProgram program, String[] more) {
        this.program = program;
        this.more = more;
    }

    public static Servers start(ServerProgram program, List<Place> places, String... more) {
        Servers all = new Servers(program, more);
        try {
            places.forEach(place -> all.servers.add(Server.launch(program, place, more)));
            all.servers.forEach(Server::awaitServing);
            return all;
        } catch (RuntimeException | Error e) {
            all.close();
            throw e;
        }
    }

    public Server get(int member) {
        return servers.get(member);
    }

    /** Always the same client for a member, so that it keeps its login. */
    public Hand hand(int member) {
        return hands.computeIfAbsent(member, _ -> get(member).hand());
    }

    /** Starts a member again after its end, without waiting for it. */
    public void relaunch(int member) {
        servers.set(member, Server.launch(program, get(member).place(), more));
    }

    public void end(boolean kill) {
        servers.forEach(server -> server.end(kill));
    }

    @Override
    public void close() {
        hands.values().forEach(Hand::close);
        servers.forEach(Server::close);
    }
}
