package io.jarnetes.etcd.rpc;

import io.grpc.Metadata;
import io.jarnetes.etcd.proto.MetadataNames;
import java.util.List;

/** The keys of all metadata that etcd's services read; see {@link MetadataNames}. */
public final class MetadataKeys {
    public static final Metadata.Key<String> TOKEN = key(MetadataNames.TOKEN);
    public static final Metadata.Key<String> AUTHORIZATION = key(MetadataNames.AUTHORIZATION);
    public static final Metadata.Key<String> HAS_LEADER = key(MetadataNames.HAS_LEADER);
    public static final Metadata.Key<String> CLIENT_API_VERSION =
            key(MetadataNames.CLIENT_API_VERSION);
    public static final Metadata.Key<String> GATEWAY = key(MetadataNames.GATEWAY);
    public static final List<Metadata.Key<String>> ALL =
            List.of(TOKEN, AUTHORIZATION, HAS_LEADER, CLIENT_API_VERSION, GATEWAY);

    private MetadataKeys() {}

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
