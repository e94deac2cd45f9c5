package io.jarnetes.etcd.server.config;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.text.GoStrconv;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * etcd's {@code --feature-gates}, and the flags that turned these features on before version 3.6.
 */
public final class FeatureGates {
    public static final String FLAG = "feature-gates";

    /** The feature gates, with upstream's names. */
    public enum Gate {
        STOP_GRPC_SERVICE_ON_DEFRAG(
                "StopGRPCServiceOnDefrag", "experimental-stop-grpc-service-on-defrag"),
        INITIAL_CORRUPT_CHECK("InitialCorruptCheck", "experimental-initial-corrupt-check"),
        COMPACT_HASH_CHECK("CompactHashCheck", "experimental-compact-hash-check-enabled"),
        /** Without effect here: transactions always read the writer's own buffer. */
        TXN_MODE_WRITE_WITH_SHARED_BUFFER(
                "TxnModeWriteWithSharedBuffer", "experimental-txn-mode-write-with-shared-buffer"),
        LEASE_CHECKPOINT("LeaseCheckpoint", "experimental-enable-lease-checkpoint"),
        LEASE_CHECKPOINT_PERSIST(
                "LeaseCheckpointPersist", "experimental-enable-lease-checkpoint-persist"),
        SET_MEMBER_LOCAL_ADDR("SetMemberLocalAddr", ""),
        /** Without effect here: the leader confirms its leadership and waits in one step. */
        FAST_LEASE_KEEP_ALIVE("FastLeaseKeepAlive", ""),
        PRIORITY_REQUEST("PriorityRequest", "");

        private static final Set<Gate> BETA =
                EnumSet.of(TXN_MODE_WRITE_WITH_SHARED_BUFFER, FAST_LEASE_KEEP_ALIVE);
        private static final Set<Gate> SINCE_37 =
                EnumSet.of(FAST_LEASE_KEEP_ALIVE, PRIORITY_REQUEST);

        private final String gateName;
        private final String flag;

        Gate(String gateName, String flag) {
            this.gateName = gateName;
            this.flag = flag;
        }

        public String gateName() {
            return gateName;
        }

        public Optional<String> flagName() {
            return flag.isEmpty() ? Optional.empty() : Optional.of(flag);
        }

        public boolean initially() {
            return BETA.contains(this);
        }

        public boolean isIn(Compatibility version) {
            return version.isAtLeast(Compatibility.V3_7) || !SINCE_37.contains(this);
        }

        public String stage() {
            return BETA.contains(this) ? "BETA" : "ALPHA";
        }
    }

    private FeatureGates() {}

    public static String names() {
        return Arrays.stream(Gate.values())
                .map(Gate::gateName)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /**
     * @throws IllegalArgumentException with upstream's text if this isn't a list of gates
     */
    public static void check(String text) {
        parse(text);
    }

    /**
     * Upstream's error for a gate that this version doesn't have yet; null if there is no such gate
     * in the text.
     */
    public static @Nullable String newerThan(Compatibility version, String text) {
        return Arrays.stream(Gate.values())
                .filter(gate -> !gate.isIn(version) && text.contains(gate.gateName()))
                .findFirst()
                .map(gate -> "unrecognized feature gate: " + gate.gateName())
                .orElse(null);
    }

    private static Map<Gate, Boolean> parse(String text) {
        Map<Gate, Boolean> switched = new LinkedHashMap<>();
        for (String pair : text.split(",", -1)) {
            if (pair.isBlank()) {
                continue;
            }
            int at = pair.indexOf('=');
            if (at < 0) {
                throw new IllegalArgumentException("missing bool value for " + pair.strip());
            }
            String name = pair.substring(0, at).strip();
            boolean on = isOn(name, pair.substring(at + 1).strip());
            for (Gate gate : named(name)) {
                switched.put(gate, on);
            }
        }
        return switched;
    }

    private static boolean isOn(String name, String word) {
        try {
            return GoStrconv.parseBool(word);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "invalid value of %s=%s, err: %s".formatted(name, word, e.getMessage()), e);
        }
    }

    /** The gate with this name, or all gates of a stage such as alpha. */
    private static Set<Gate> named(String name) {
        if (name.equals("AllBeta")) {
            return Gate.BETA;
        }
        if (name.equals("AllAlpha")) {
            return EnumSet.complementOf(EnumSet.copyOf(Gate.BETA));
        }
        for (Gate gate : Gate.values()) {
            if (gate.gateName().equals(name)) {
                return EnumSet.of(gate);
            }
        }
        throw new IllegalArgumentException("unrecognized feature gate: " + name);
    }

    /**
     * The enabled features.
     *
     * @throws BootException if a feature is set both by gate and by flag, needs another feature, or
     *     doesn't exist in this version yet
     */
    public static Set<Feature> enabled(Flags flags, Flag<String> gates, Compatibility version) {
        String newer = newerThan(version, gates.get());
        if (newer != null) {
            throw new BootException(newer);
        }
        Map<Gate, Boolean> switched = parse(gates.get());
        Set<Gate> on = EnumSet.noneOf(Gate.class);
        for (Gate gate : Gate.values()) {
            if (!gate.isIn(version)) {
                continue;
            }
            boolean value = switched.getOrDefault(gate, gate.initially());
            Flag<?> old = gate.flagName().map(flags::find).orElse(null);
            if (old != null && old.changed()) {
                if (gates.get().contains(gate.gateName())) {
                    String now = "--%s=%s=%s".formatted(FLAG, gate.gateName(), value);
                    throw new BootException(
                            "cannot specify both flags: --%s=%s and %s at the same time, please just use %s"
                                    .formatted(old.name(), old.get(), now, now));
                }
                value = Boolean.TRUE.equals(old.get());
            }
            if (value) {
                on.add(gate);
            }
        }
        if (on.contains(Gate.LEASE_CHECKPOINT_PERSIST) && !on.contains(Gate.LEASE_CHECKPOINT)) {
            throw new BootException(
                    "enabling feature gate LeaseCheckpointPersist requires enabling feature gate"
                            + " LeaseCheckpoint");
        }
        if (on.contains(Gate.SET_MEMBER_LOCAL_ADDR)) {
            throw new BootException(
                    "--feature-gates=SetMemberLocalAddr=true is not supported yet by Jarnetes: the"
                            + " system chooses the local address");
        }
        return features(on);
    }

    /** Warnings about gates without effect that were turned off. */
    public static List<String> warnings(String gates, Compatibility version) {
        List<String> warnings = new ArrayList<>();
        Map<Gate, Boolean> switched = parse(gates);
        for (Gate gate : Gate.BETA) {
            if (gate.isIn(version) && !switched.getOrDefault(gate, true)) {
                warnings.add(IgnoredFlags.warning(FLAG, gate.gateName() + "=false"));
            }
        }
        return warnings;
    }

    private static Set<Feature> features(Set<Gate> on) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (Gate gate : on) {
            if (!Gate.BETA.contains(gate)) {
                features.add(Feature.valueOf(gate.name()));
            }
        }
        return features;
    }
}
