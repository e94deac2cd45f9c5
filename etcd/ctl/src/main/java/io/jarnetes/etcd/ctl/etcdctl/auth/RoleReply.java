package io.jarnetes.etcd.ctl.etcdctl.auth;

import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.proto.authpb.Permission;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleGetResponse;

/** Prints the permissions of a role. */
record RoleReply(AuthRoleGetResponse response, String name) implements Reply {
    private static final String ALL = "\t[, <open ended>";

    @Override
    public void simple(Display display) {
        display.out().println("Role " + name);
        boolean everything = name.equals("root") && response.getPermCount() == 0;
        display.out().println("KV Read:");
        print(display, everything, Permission.Type.READ);
        display.out().println("KV Write:");
        print(display, everything, Permission.Type.WRITE);
    }

    private void print(Display display, boolean everything, Permission.Type type) {
        if (everything) {
            display.out().println(ALL);
        }
        for (Permission permission : response.getPermList()) {
            Permission.Type own = permission.getPermType();
            if (own == type || own == Permission.Type.READWRITE) {
                display.out().println(range(permission));
            }
        }
    }

    private static String range(Permission permission) {
        String key = Bytes.of(permission.getKey());
        String end = Bytes.of(permission.getRangeEnd());
        if (end.isEmpty()) {
            return "\t" + key;
        }
        String range =
                end.equals("\0") ? "\t[" + key + ", <open ended>" : "\t[" + key + ", " + end + ")";
        boolean prefix = !key.isEmpty() && KeyRange.endOfPrefix(key).equals(end);
        return prefix ? range + " (prefix " + key + ")" : range;
    }

    @Override
    public void fields(Fields fields) {
        fields.header(response.getHeader());
        for (Permission permission : response.getPermList()) {
            fields.out().println("\"PermType\" :  " + permission.getPermType());
            fields.quoted("Key", Bytes.of(permission.getKey()));
            fields.quoted("RangeEnd", Bytes.of(permission.getRangeEnd()));
        }
    }

    @Override
    public Object json() {
        return response;
    }

    @Override
    public Message protobuf() {
        return response;
    }
}
