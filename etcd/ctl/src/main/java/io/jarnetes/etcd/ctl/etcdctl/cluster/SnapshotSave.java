package io.jarnetes.etcd.ctl.etcdctl.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Download;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotRequest;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotResponse;
import io.jarnetes.os.Platform;
import io.jarnetes.text.Humanize;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Fetches a member's database into a file, which gets its final name only when it is complete. */
final class SnapshotSave {
    private static final int SECTOR_BYTES = 512;
    private static final int HASH_BYTES = 32;

    private final Session session;
    private final String endpoint;
    private final Path file;
    private final Path part;
    private String version = "";
    private long size;

    SnapshotSave(Session session, String endpoint, Path file) {
        this.endpoint = endpoint;
        this.session = session;
        this.file = file;
        this.part = Path.of(file + ".part");
    }

    /** Returns the storage version of the member, which is empty before 3.6. */
    String run(Deadline deadline) {
        try (Client client =
                session.client(session.config().withEndpoints(List.of(endpoint)), "client")) {
            FileChannel out = open();
            try (out) {
                log(83, 65, "created temporary db file", "path", part);
                long began = System.nanoTime();
                fetch(client, out, deadline);
                if (size % SECTOR_BYTES != HASH_BYTES) {
                    throw failed("sha256 checksum not found [bytes: " + size + "]");
                }
                out.force(true);
                fetched(Duration.ofNanos(System.nanoTime() - began));
            }
            Platform.current().rename(part, file);
            log(121, 97, "saved", "path", file);
            return version;
        } catch (ClientException e) {
            throw failed(Bytes.of(e.text()));
        } catch (RpcException e) {
            throw failed("could not write snapshot: " + Bytes.of(e.text()));
        } catch (IOException e) {
            throw failed("could not write snapshot: " + e.getMessage());
        } finally {
            part.toFile().delete();
        }
    }

    private FileChannel open() {
        try {
            Files.deleteIfExists(part);
            return Platform.current()
                    .openPrivate(part, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE));

        } catch (IOException e) {
            String why =
                    switch (e) {
                        case NoSuchFileException _ -> "no such file or directory";
                        case java.nio.file.AccessDeniedException _ -> "permission denied";
                        default -> "" + e.getMessage();
                    };
            throw failed("could not open %s (open %s: %s)".formatted(part, part, why));
        }
    }

    private void fetch(Client client, FileChannel out, Deadline deadline) throws IOException {
        Progress progress = new Progress(session.tool(), true);
        SnapshotRequest request = SnapshotRequest.getDefaultInstance();
        try (Download call = new Download(client, "Maintenance/Snapshot", request, deadline)) {
            clientLog(236, 212, "opened snapshot stream; downloading");
            log(96, 73, "fetching snapshot", "endpoint", endpoint);
            for (byte[] message = call.receive(); message != null; message = call.receive()) {
                SnapshotResponse response = SnapshotResponse.parseFrom(message);
                version = response.getVersion();
                for (var bytes : response.getBlob().asReadOnlyByteBufferList()) {
                    while (bytes.hasRemaining()) {
                        size += out.write(bytes);
                    }
                }
                progress.at(size, size + response.getRemainingBytes());
            }
            clientLog(302, 220, "completed snapshot read; closing");
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("a member's answer can't be decoded", e);
        } finally {
            progress.end();
        }
    }

    private void fetched(Duration took) {
        List<Object> pairs = new ArrayList<>(List.of("endpoint", endpoint));
        pairs.addAll(List.of("size", Humanize.bytes(size)));
        boolean at35 = session.tool().at35();
        pairs.addAll(List.of("took", at35 ? "now" : took));
        if (!at35) {
            pairs.addAll(List.of("etcd-version", version));
        }
        log(111, 88, "fetched snapshot", pairs.toArray());
    }

    private void clientLog(int line, int lineAt35, String message) {
        boolean at35 = session.tool().at35();
        session.clientLog("client")
                .info(
                        at35
                                ? "v3/maintenance.go:" + lineAt35
                                : "v3@v3.6.14/maintenance.go:" + line,
                        message);
    }

    /** Logs a line with its place in upstream's source, which differs between the versions. */
    private void log(int line, int lineAt35, String message, Object... pairs) {
        Tool tool = session.tool();
        new ZapLog(
                        tool.err(),
                        Log.Level.INFO,
                        "snapshot/v3_snapshot.go:" + (tool.at35() ? lineAt35 : line))
                .info(message, pairs);
    }

    private static ExitException failed(String message) {
        return new ExitException(ExitException.INTERRUPTED, message);
    }
}
