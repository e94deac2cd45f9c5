package io.jarnetes.apiserver.server.options;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import java.time.Duration;
import java.util.List;

/** The flags of {@code kube-apiserver} that say where and how objects are stored. */
final class EtcdFlags {

    private static final String OVERRIDE = "[^/#]*/[^/#]*#[^#;]+(;[^#;]+)*+";

    private final Flag<List<String>> servers;
    private final Flag<String> authorities;
    private final Flag<String> certificate;
    private final Flag<String> key;
    private final Flag<String> prefix;
    private final Flag<String> backend;
    private final Flag<String> mediaType;
    private final Flag<String> encryption;
    private final Flag<Boolean> encryptionReload;
    private final Flag<Duration> eventTtl;
    private final Flag<Integer> leaseReuseSeconds;
    private final Flag<Duration> compactionInterval;
    private final Flag<Duration> healthTimeout;
    private final Flag<Duration> readyTimeout;
    private final Flag<List<String>> overrides;

    EtcdFlags(Flags flags) {
        servers = flags.strings("etcd-servers", List.of(), "");
        authorities = flags.string("etcd-cafile", "", "");
        certificate = flags.string("etcd-certfile", "", "");
        key = flags.string("etcd-keyfile", "", "");
        prefix = flags.string("etcd-prefix", "/registry", "");
        backend = flags.string("storage-backend", "", "");
        mediaType = flags.string("storage-media-type", "application/vnd.kubernetes.protobuf", "");
        encryption = flags.string("encryption-provider-config", "", "");
        encryptionReload = flags.bool("encryption-provider-config-automatic-reload", false, "");
        eventTtl = flags.duration("event-ttl", Duration.ofHours(1), "");
        leaseReuseSeconds = flags.integer("lease-reuse-duration-seconds", 60, "");
        compactionInterval = flags.duration("etcd-compaction-interval", Duration.ofMinutes(5), "");
        healthTimeout = flags.duration("etcd-healthcheck-timeout", Duration.ofSeconds(2), "");
        readyTimeout = flags.duration("etcd-readycheck-timeout", Duration.ofSeconds(2), "");
        overrides = flags.strings("etcd-servers-overrides", List.of(), "");
    }

    /** Adds all errors, in upstream's words. */
    void check(List<String> errors) {
        if (servers.get().isEmpty()) {
            errors.add("--etcd-servers must be specified");
        }
        if (!List.of("", "etcd3").contains(backend.get())) {
            errors.add(
                    "--storage-backend invalid, allowed values: etcd3. If not specified, it will"
                            + " default to 'etcd3'");
        }
        if (!overrides.get().stream().allMatch(each -> each.matches(OVERRIDE))) {
            errors.add(
                    "--etcd-servers-overrides invalid, must be of format: group/resource#servers,"
                            + " where servers are URLs, semicolon separated");
        }
        if (encryption.get().isEmpty() && encryptionReload.get()) {
            errors.add(
                    "--encryption-provider-config-automatic-reload must be set with"
                            + " --encryption-provider-config");
        }
        String media = mediaType.get();
        if (!List.of("application/json", "application/vnd.kubernetes.protobuf").contains(media)) {
            errors.add(
                    "--storage-media-type \""
                            + media
                            + "\" invalid, allowed values: application/json,"
                            + " application/vnd.kubernetes.protobuf");
        }
        if (compactionInterval.get().isNegative()) {
            errors.add(
                    "--etcd-compaction-interval "
                            + compactionInterval.get().toSeconds()
                            + "s must not be negative; 0 turns compaction off");
        }
    }

    ApiServerConfig.Etcd config() {
        return new ApiServerConfig.Etcd(
                servers.get(),
                Flag.path(authorities),
                Flag.path(certificate),
                Flag.path(key),
                prefix.get(),
                mediaType.get(),
                Flag.path(encryption),
                encryptionReload.get(),
                eventTtl.get(),
                Duration.ofSeconds(leaseReuseSeconds.get()),
                compactionInterval.get(),
                healthTimeout.get(),
                readyTimeout.get(),
                overrides.get().stream().map(EtcdFlags::override).toList());
    }

    private static ApiServerConfig.Override override(String text) {
        int slash = text.indexOf('/');
        int hash = text.indexOf('#');
        return new ApiServerConfig.Override(
                text.substring(0, slash),
                text.substring(slash + 1, hash),
                List.of(text.substring(hash + 1).split(";")));
    }
}
