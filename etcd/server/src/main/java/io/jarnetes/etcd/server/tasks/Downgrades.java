package io.jarnetes.etcd.server.tasks;

import io.jarnetes.etcd.proto.etcdserverpb.DowngradeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DowngradeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.membershippb.DowngradeInfoSetRequest;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Carries out Maintenance.Downgrade, which takes a cluster back by one minor version. */
public final class Downgrades {
    private static final String IDENTIFIERS = "([0-9A-Za-z-]+(\\.[0-9A-Za-z-]+)*+)?";

    /**
     * A version as upstream's semver library accepts it, or only major and minor, such as "3.5".
     */
    private static final Pattern VERSION =
            Pattern.compile(
                    "(\\d{1,18})\\.(\\d{1,18})(\\.\\d{1,18}(-"
                            + IDENTIFIERS
                            + ")?(\\+"
                            + IDENTIFIERS
                            + ")?)?");

    private final EtcdMember member;

    public Downgrades(EtcdMember member) {
        this.member = member;
    }

    public CompletableFuture<DowngradeResponse> handle(DowngradeRequest request) {
        return switch (request.getAction()) {
            case VALIDATE -> validate(request.getVersion()).thenApply(v -> response());
            case ENABLE ->
                    validate(request.getVersion())
                            .thenCompose(target -> set(true, target))
                            .thenApply(v -> response());
            case CANCEL -> cancel();
            case UNRECOGNIZED -> throw ServerError.UNKNOWN_METHOD.exception();
        };
    }

    private RaftCluster cluster() {
        return member.stores().cluster();
    }

    private DowngradeResponse response() {
        return DowngradeResponse.newBuilder()
                .setHeader(member.header())
                .setVersion(shown(String.valueOf(cluster().version())))
                .build();
    }

    /** The version in responses: "3.6" for "3.6.0". Members of 3.5 show all three numbers. */
    private String shown(String version) {
        int patch = version.lastIndexOf('.');
        boolean whole = patch < 0 || member.config().compatibility() == Compatibility.V3_5;
        return !whole ? version.substring(0, patch) : version;
    }

    /**
     * Checks a target version, and returns it as "3.5.0" if the cluster can be downgraded to it.
     */
    private CompletableFuture<String> validate(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches()) {
            throw ServerError.WRONG_DOWNGRADE_VERSION_FORMAT.exception();
        }
        String target =
                Long.parseLong(parts.group(1)) + "." + Long.parseLong(parts.group(2)) + ".0";
        String now = cluster().version();
        if (now == null) {
            throw ServerError.CLUSTER_VERSION_UNAVAILABLE.exception();
        }
        return member.linearizable().thenApply(v -> allowed(target));
    }

    private String allowed(String target) {
        String now = String.valueOf(cluster().version());
        String below = "3." + (VersionNumbers.minor(now) - 1) + ".0";
        if (!target.equals(below)) {
            throw ServerError.INVALID_DOWNGRADE_TARGET.exception();
        }
        if (cluster().downgradeInfo().enabled()) {
            throw ServerError.DOWNGRADE_IN_PROCESS.exception();
        }
        return target;
    }

    private CompletableFuture<DowngradeResponse> cancel() {
        return member.linearizable()
                .thenCompose(v -> {
                    if (cluster().downgradeInfo().enabled()) {
                        return set(false, "");
                    }
                    // 3.6 only logs this and answers as if there had been a downgrade.
                    if (member.config().compatibility() == Compatibility.V3_5) {
                        throw ServerError.NO_INFLIGHT_DOWNGRADE.exception();
                    }
                    return CompletableFuture.completedFuture(null);
                })
                .thenApply(v -> response());
    }

    CompletableFuture<Void> set(boolean enabled, String target) {
        return member.proposeAsRoot(
                        InternalRaftRequest.newBuilder()
                                .setDowngradeInfoSet(
                                        DowngradeInfoSetRequest.newBuilder()
                                                .setEnabled(enabled)
                                                .setVer(target)))
                .thenAccept(done -> {});
    }
}
