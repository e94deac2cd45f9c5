package io.jarnetes.cluster.components;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberSlot;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Decides what becomes of a component that has ended by itself. */
public final class RestartPolicy {

    private RestartPolicy() {}

    /**
     * Whether a component has refused the user's flags, as opposed to its data directory. Only a
     * new start can correct those flags.
     *
     * @param keysDamaged checks the data directory's certificates and encryption keys
     */
    public static boolean blamesFlags(
            ClusterSpec options, String component, Failure failure, BooleanSupplier keysDamaged) {
        String program = MemberSlot.isName(component) ? "etcd" : component;
        if (options.components().args(program).isEmpty()) {
            return false;
        }
        if (failure.kind() != Kind.OTHER) {
            return Set.of(Kind.FLAG, Kind.FLAG_VALUE, Kind.PORT_IN_USE).contains(failure.kind());
        }
        String file = failure.subject();
        if (file.isEmpty()) {
            return !keysDamaged.getAsBoolean();
        }
        return !Path.of(file).toAbsolutePath().startsWith(options.dataDir())
                || options.components().args(program).stream()
                        .anyMatch(arg -> arg.endsWith("=" + file));
    }

    /**
     * @param retries whether a component that refuses its flags, files or ports may do better
     *     later: it has accepted them before, or a person can repair them
     */
    static State next(Kind kind, BooleanSupplier retries) {
        return switch (kind) {
            case REMOVED -> State.REMOVED;
            case DISK_UNWRITABLE, DATA_DAMAGED -> State.FAILED;
            // It had accepted its flags, files and ports, and failed later.
            case CRASH, DATA_VANISHED, NO_ANSWER, REFUSED_BY_ETCD -> State.WAITING;
            default -> retries.getAsBoolean() ? State.WAITING : State.FAILED;
        };
    }
}
