package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.auth.Passwords;
import io.jarnetes.etcd.storage.v2store.NodeView;
import io.jarnetes.etcd.storage.v2store.V2Error;
import io.jarnetes.etcd.storage.v2store.V2Exception;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Users and roles of API version 2, which members of etcd 3.4 and 3.5 keep below {@code /2} of the
 * store. Changes wait for Raft and checks of passwords are slow, so don't call them on an event
 * loop.
 */
final class V2Users {
    private static final String ENABLED = "/2/enabled";
    private static final String USERS = "/2/users";
    private static final String ROLES = "/2/roles";

    /** Upstream's fixed cost. */
    private static final int BCRYPT_COST = 10;

    private static final JsonMapper JSON = JsonMapper.shared();

    private final EtcdMember member;
    private final V2Store store;
    private final Passwords passwords = new Passwords(BCRYPT_COST);
    private volatile boolean prepared;

    V2Users(EtcdMember member, V2Store store) {
        this.member = member;
        this.store = store;
    }

    /** Whether authentication is on. Never blocks. */
    boolean isEnabled() {
        return "true".equals(value(ENABLED));
    }

    private @Nullable String value(String path) {
        try {
            return store.get(path, false).node().value();
        } catch (V2Exception e) {
            return null;
        }
    }

    private List<String> names(String path) {
        try {
            return store.get(path, false).node().nodes().stream()
                    .map(NodeView::key)
                    .map(key -> key.substring(key.lastIndexOf('/') + 1))
                    .toList();
        } catch (V2Exception e) {
            return List.of();
        }
    }

    List<String> users() {
        return names(USERS);
    }

    List<String> roles() {
        TreeSet<String> all = new TreeSet<>(names(ROLES));
        all.add(V2Role.ROOT);
        return List.copyOf(all);
    }

    /** Null if there is none. */
    @Nullable V2User find(String name) {
        String json = value(USERS + "/" + name);
        return json == null ? null : V2User.of(JSON.readTree(json)).withRootRole();
    }

    V2User user(String name) {
        V2User user = find(name);
        if (user == null) {
            throw refused(404, "User " + name + " does not exist.");
        }
        return user;
    }

    /** Null if there is none. */
    @Nullable V2Role findRole(String name) {
        if (name.equals(V2Role.ROOT)) {
            return V2Role.all(name);
        }
        String json = value(ROLES + "/" + name);
        return json == null ? null : V2Role.of(JSON.readTree(json));
    }

    V2Role role(String name) {
        V2Role role = findRole(name);
        if (role == null) {
            throw refused(404, "Role " + name + " does not exist.");
        }
        return role;
    }

    boolean hasPassword(V2User user, String password) {
        return passwords.matches(password, user.password().getBytes(StandardCharsets.UTF_8));
    }

    static Refusal refused(int status, String text) {
        return new Refusal(status, "auth: " + text);
    }

    // Changes

    private void propose(Request.Builder request) {
        try {
            member.propose(request).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof V2Exception refusal) {
                throw refusal;
            }
            throw e;
        }
    }

    private static Request.Builder put(String path, boolean exists) {
        return Request.newBuilder().setMethod("PUT").setPath(path).setPrevExist(exists);
    }

    /** Creates the directories with one change each, like upstream does at the first change. */
    private void prepare() {
        if (prepared) {
            return;
        }
        List<Request.Builder> all = new ArrayList<>();
        for (String path : List.of("/2", USERS, ROLES)) {
            all.add(put(path, false).setDir(true));
        }
        all.add(put(ENABLED, false).setVal("false"));
        for (Request.Builder one : all) {
            try {
                propose(one);
            } catch (V2Exception e) {
                if (e.error() != V2Error.KEY_EXISTS) {
                    throw e;
                }
            }
        }
        prepared = true;
    }

    /**
     * @param otherwise the refusal to use if the store refuses the change with this code
     */
    private void change(Request.Builder request, V2Error code, Refusal otherwise) {
        prepare();
        try {
            propose(request);
        } catch (V2Exception e) {
            throw e.error() == code ? otherwise : e;
        }
    }

    V2User create(V2User wanted) {
        V2User user = wanted.withRootRole();
        if (user.password().isEmpty()) {
            throw refused(400, "Cannot create user " + user.name() + " with an empty password");
        }
        V2User hashed = user.withPassword(hash(user.password()));
        change(
                put(USERS + "/" + user.name(), false).setVal(hashed.json()),
                V2Error.KEY_EXISTS,
                refused(409, "User " + user.name() + " already exists."));
        return hashed;
    }

    private String hash(String password) {
        return new String(passwords.bcrypt(password), StandardCharsets.US_ASCII);
    }

    /**
     * @param change the user; its password, if there is one, becomes the new one
     */
    V2User update(V2User change, List<String> grant, List<String> revoke) {
        V2User old = user(change.name());
        TreeSet<String> roles = new TreeSet<>(V2Role.orNone(old.roles()));
        for (String role : grant) {
            if (!roles.add(role)) {
                throw refused(
                        409, "Granting duplicate role " + role + " for user " + change.name());
            }
        }
        for (String role : revoke) {
            if (!roles.remove(role)) {
                throw refused(
                        409, "Revoking ungranted role " + role + " for user " + change.name());
            }
        }
        String password = change.password().isEmpty() ? old.password() : hash(change.password());
        V2User now = new V2User(old.name(), password, List.copyOf(roles));
        if (now.equals(old)) {
            throw refused(400, "User not updated. Use grant/revoke/password to update the user.");
        }
        prepare();
        propose(put(USERS + "/" + now.name(), true).setVal(now.json()));
        return now;
    }

    void delete(String name) {
        if (isEnabled() && name.equals(V2Role.ROOT)) {
            throw refused(403, "Cannot delete root user while auth is enabled.");
        }
        remove(USERS + "/" + name, refused(404, "User " + name + " does not exist"));
    }

    private void remove(String path, Refusal missing) {
        change(
                Request.newBuilder().setMethod("DELETE").setPath(path).setPrevExist(true),
                V2Error.KEY_NOT_FOUND,
                missing);
    }

    private static void requireNotRoot(String role) {
        if (role.equals(V2Role.ROOT)) {
            throw refused(403, "Cannot modify role " + role + ": is root role.");
        }
    }

    V2Role create(V2Role role) {
        requireNotRoot(role.name());
        change(
                put(ROLES + "/" + role.name(), false).setVal(role.json()),
                V2Error.KEY_EXISTS,
                refused(409, "Role " + role.name() + " already exists."));
        return role;
    }

    V2Role update(String name, V2Role grant, V2Role revoke) {
        requireNotRoot(name);
        V2Role old = role(name);
        V2Role now = old.grant(grant).revoke(revoke);
        if (now.equals(old)) {
            throw refused(400, "Role not updated. Use grant/revoke to update the role.");
        }
        prepare();
        propose(put(ROLES + "/" + name, true).setVal(now.json()));
        return now;
    }

    void deleteRole(String name) {
        requireNotRoot(name);
        remove(ROLES + "/" + name, refused(404, "Role " + name + " doesn't exist."));
    }

    void enable() {
        if (isEnabled()) {
            throw refused(409, "already enabled");
        }
        if (find(V2Role.ROOT) == null) {
            throw refused(409, "No root user available, please create one");
        }
        if (findRole(V2Role.GUEST) == null) {
            create(V2Role.all(V2Role.GUEST));
        }
        prepare();
        propose(put(ENABLED, true).setVal("true"));
    }

    void disable() {
        if (!isEnabled()) {
            throw refused(409, "already disabled");
        }
        prepare();
        propose(put(ENABLED, true).setVal("false"));
    }
}
