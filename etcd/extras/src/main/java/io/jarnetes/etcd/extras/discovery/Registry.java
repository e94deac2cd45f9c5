package io.jarnetes.etcd.extras.discovery;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import java.util.List;
import java.util.function.Supplier;

/**
 * A place where members register, independent of the service behind it. The order of registration
 * decides which members take part.
 */
abstract class Registry {
    private final Waiter waiter;
    private final Log log;

    Registry(Waiter waiter, Log log) {
        this.waiter = waiter;
        this.log = log;
    }

    /** The service didn't answer, but it may answer later. */
    static final class SilentException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SilentException(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    /**
     * @param id the member's id, as in its key
     * @param urls its name and URLs, in the format of {@code --initial-cluster}
     */
    record Registered(String id, String urls) {}

    /**
     * @param members in the order of their registration
     * @param at the revision or index of this state, for {@link #awaitChange}
     */
    record State(List<Registered> members, long at) {}

    /** The size of the new cluster. */
    abstract int size();

    abstract State state();

    abstract void register(Registered member);

    /** Waits until something has changed since {@code since}; may return early. */
    abstract void awaitChange(long since);

    /**
     * Registers a member and waits until all have registered. Returns them in the format of {@code
     * --initial-cluster}.
     */
    final String join(Registered self) {
        int size = patiently("cluster status check", this::size);
        requireRoom(patiently("cluster status check", this::state), size, self);
        patiently(
                "register member itself",
                () -> {
                    register(self);
                    return size;
                });
        while (true) {
            State state = patiently("cluster status check", this::state);
            requireRoom(state, size, self);
            int found = state.members().size();
            if (found >= size) {
                log.info("found all needed peers from discovery service", "cluster-size", size);
                return String.join(
                        ",", state.members().stream().limit(size).map(Registered::urls).toList());
            }
            log.info(
                    "waiting for peers from discovery service",
                    "cluster-size",
                    size,
                    "found-peers",
                    found);
            patiently(
                    "waiting for other members",
                    () -> {
                        awaitChange(state.at());
                        return found;
                    });
        }
    }

    /** Refuses this member if enough others registered before it. */
    private void requireRoom(State state, int size, Registered self) {
        boolean in = state.members().stream().limit(size).anyMatch(m -> m.id().equals(self.id()));
        if (!in && state.members().size() >= size) {
            log.warn("do not reuse discovery token; generate a new one to bootstrap a cluster");
            throw new BootException("discovery: cluster is full");
        }
    }

    private <T> T patiently(String what, Supplier<T> call) {
        while (true) {
            try {
                T answer = call.get();
                waiter.answered();
                return answer;
            } catch (SilentException e) {
                waiter.failed(what, e);
            }
        }
    }

    /**
     * @throws BootException if the text isn't a valid number of members
     */
    static int size(String text) {
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) == 0) {
            throw new BootException("discovery: size key is bad");
        }
        return Integer.parseInt(text);
    }
}
