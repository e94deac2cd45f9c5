package io.jarnetes.etcd.access.reader;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.wal.Wal;
import java.nio.file.Path;

/** The IDs with which a member's WAL was created. */
public record MemberIdentity(long clusterId, long memberId) {

    /**
     * @throws DiskException if the WAL is missing or damaged
     */
    public static MemberIdentity read(Path wal) {
        try {
            Metadata ids = Metadata.parseFrom(Wal.metadata(Disk.real(), wal));
            return new MemberIdentity(ids.getClusterID(), ids.getNodeID());
        } catch (InvalidProtocolBufferException e) {
            throw new DiskException(wal, "its metadata can't be decoded", e);
        }
    }
}
