package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.text.GoQuote;
import java.io.PrintStream;

/**
 * The format {@code fields}: a name and a value on each line.
 *
 * @param hex whether to print ids in hexadecimal
 * @param at35 whether to use 3.5's lines
 */
public record Fields(PrintStream out, boolean hex, boolean at35) {
    public void field(String name, Object value) {
        out.println("\"" + name + "\" : " + value);
    }

    /** Prints a string of bytes in quotes. */
    public void quoted(String name, String bytes) {
        field(name, GoQuote.ofBytes(bytes));
    }

    /** Prints the id of a member or a cluster. */
    public void id(String name, long id) {
        field(name, hex ? Long.toHexString(id) : Long.toUnsignedString(id));
    }

    /** Prints the id of a lease. */
    public void lease(String name, long id) {
        field(name, hex ? "%016x".formatted(id) : Long.toString(id));
    }

    public void header(ResponseHeader header) {
        id("ClusterID", header.getClusterId());
        id("MemberID", header.getMemberId());
        if (header.getRevision() > 0 || at35) {
            field("Revision", header.getRevision());
        }
        field("RaftTerm", Long.toUnsignedString(header.getRaftTerm()));
    }

    /**
     * Prints a key with all its fields.
     *
     * @param prefix {@code Prev} for the previous pair
     */
    public void pair(String prefix, KeyValue pair) {
        quoted(prefix + "Key", Bytes.of(pair.getKey()));
        field(prefix + "CreateRevision", pair.getCreateRevision());
        field(prefix + "ModRevision", pair.getModRevision());
        field(prefix + "Version", pair.getVersion());
        quoted(prefix + "Value", Bytes.of(pair.getValue()));
        if (at35) {
            field(prefix + "Lease", pair.getLease());
        } else {
            lease(prefix + "Lease", pair.getLease());
        }
    }
}
