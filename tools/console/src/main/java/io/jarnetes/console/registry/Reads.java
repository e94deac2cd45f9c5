package io.jarnetes.console.registry;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Follower;
import io.jarnetes.etcd.access.reader.ReadException;

/** What the routes of this package share: their parameters, and the errors of reads. */
final class Reads {
    private Reads() {}

    static String key(Call call) {
        return KeyText.parse(call.required("key"));
    }

    /** 0 for the present. */
    static long revision(Call call, String name) {
        return call.number(name, 0, 0, Long.MAX_VALUE);
    }

    static void add(Routes routes, String name, Routes.Handler handler) {
        routes.get(
                "/api/registry/" + name,
                call -> {
                    try {
                        return handler.handle(call);
                    } catch (ReadException e) {
                        throw switch (e.reason()) {
                            case COMPACTED -> compacted();
                            case FUTURE_REVISION ->
                                    new ConsoleException(
                                            Code.FUTURE_REVISION,
                                            "etcd hasn't reached that revision yet");
                            case DAMAGED, UNAVAILABLE ->
                                    new ConsoleException(Code.UNAVAILABLE, Follower.explained(e));
                        };
                    }
                });
    }

    static ConsoleException compacted() {
        return new ConsoleException(
                Code.COMPACTED,
                "that revision was compacted: choose a later one, or open etcd's files with --salvage");
    }

    static ConsoleException missing(String key, long revision) {
        return new ConsoleException(
                Code.NOT_FOUND,
                "there is no key "
                        + KeyText.of(key)
                        + (revision == 0 ? "" : " at revision " + revision));
    }
}
